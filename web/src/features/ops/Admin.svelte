<!-- The administrator's page, one part at a time. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { go, router } from '$lib/browser/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import WorkPage from '$lib/ui/WorkPage.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { admin } from '$texts/vi/admin';
  import StaffPart from '$features/accounts/bodies/StaffPart.svelte';
  import InvitationsPart from './onboarding/InvitationsPart.svelte';
  import { loadSetup } from './onboarding/setup';
  import SetupSteps from './onboarding/SetupSteps.svelte';
  import ListPart from './onboarding/ListPart.svelte';
  import RetentionPart from '$features/recordings/retention/RetentionPart.svelte';
  import AlarmList from './AlarmList.svelte';
  import AuditPart from './AuditPart.svelte';
  import CellsPart from '$features/accounts/people/CellsPart.svelte';
  import FollowersPart from '$features/accounts/access/FollowersPart.svelte';
  import HealthPart from './HealthPart.svelte';
  import Notices from '$features/accounts/identity/Notices.svelte';
  import { addressOf, OF_INSTALLATION, partsAt, type Part } from './parts';
  import PeersPart from '$features/federation/PeersPart.svelte';
  import AccessAlertsPart from '$features/accounts/access/AccessAlertsPart.svelte';
  import ResetsPart from '$features/accounts/identity/ResetsPart.svelte';
  import RestorePart from './RestorePart.svelte';
  import RoomSystemsPart from './RoomSystemsPart.svelte';
  import RulesPart from '$features/accounts/rules/RulesPart.svelte';

  const t = texts(admin);
  const PARTS = {
    cells: CellsPart,
    staff: StaffPart,
    list: ListPart,
    invitations: InvitationsPart,
    peers: PeersPart,
    followers: FollowersPart,
    resets: ResetsPart,
    rules: RulesPart,
    audit: AuditPart,
    readings: AccessAlertsPart,
    keeping: RetentionPart,
    health: HealthPart,
    restore: RestorePart,
    rooms: RoomSystemsPart,
  };
  // The page is made anew for each place.
  const path = router.path;
  const whole = !self.has('body_administrator') || self.has('administrator');
  const allowed = partsAt(path).filter((one) => whole || !OF_INSTALLATION.includes(one));
  const parts = allowed.length ? allowed : partsAt('/quan-tri');
  // A committee has cells only if its officers were entered as the members of one.
  const atCommittee = self.installation?.kind === 'committee' && parts.includes('cells');
  const own = resource(() => (atCommittee ? get('/api/cells') : null));
  const setup = resource(() => (parts.includes('start') ? loadSetup() : null));
  const isNew = $derived(!!setup.value?.unfinished);
  const isKnown = $derived(!parts.includes('start') || !!setup.value || !!setup.error);
  const usual = atCommittee ? 'staff' : parts.find((one) => one !== 'start')!;

  /** Kept in the address, so that a reload stays and a link leads to it. */
  let part = $state<Part>(usual);
  const open = (one: Part) =>
    go(parts.includes(one) ? `${path}?phan=${one}` : addressOf(one)!, { replace: true });
  $effect.pre(() => {
    // While the next page is on its way this one still stands, under an address not its own.
    if (router.path !== path) return;
    const asked = new URLSearchParams(router.search).get('phan') as Part;
    if (!addressOf(asked) || asked === 'start') part = isNew ? 'start' : usual;
    else if (parts.includes(asked)) part = asked;
    else open(asked);
  });
  const tabs = $derived(
    parts
      .filter((one) => one !== 'start' || isNew)
      .filter((one) => one !== 'rooms' || one === part || self.installation?.gateway)
      .filter((one) => !atCommittee || one !== 'cells' || one === part || own.value?.cells[0]),
  );
  setup.poll(() => part === 'start' && 5000);

  const resets = resource(() => (parts.includes('resets') ? get('/api/admin/resets') : null));
  resets.poll(10_000);
  const waiting = $derived(resets.value?.resets.filter((one) => !one.approved_by_administrator));
  const markOf = (one: Part) => (one === 'resets' ? waiting?.length : 0);

  const alarms = resource(() => (whole ? get('/api/admin/alarms') : null)).poll(30_000);
  /** The checklist has its own step for the first backup. */
  const noBackup = $derived(alarms.value?.alarms.find(({ code }) => code === 'backup_none'));
  const backupWarning = $derived(alarms.value?.backup_warning || undefined);
  const found = $derived(
    (alarms.value?.alarms ?? []).filter((alarm) => part !== 'start' || alarm !== noBackup),
  );
</script>

<WorkPage title={t(`tab.${part}`)} detail={self.installation?.name}>
  <Notices />
  {#if tabs.length > 1}
    <Tabs
      label={t('sections')}
      panel="part"
      bind:value={() => part, open}
      tabs={tabs.map((value) => ({ value, label: t(`tab.${value}`), mark: markOf(value) }))}
    />
  {/if}
  <div
    class="panel"
    role={tabs.length > 1 ? 'tabpanel' : 'group'}
    id="part-{part}"
    aria-labelledby="page-title"
  >
    <h2 class="sr">{t(`tab.${part}`)}</h2>
    <ErrorText text={alarms.error || setup.error} />
    {#if part === 'health'}
      <AlarmList alarms={found} />
      {#if backupWarning}<Banner title={backupWarning} />{/if}
    {:else if found.length && part !== 'restore'}
      <Banner title={t('alarms.count', { n: found.length })}>
        {#snippet action()}
          <Button small href={addressOf('health')}>{t('alarms.show')}</Button>
        {/snippet}
      </Banner>
    {/if}
    {#if part === 'start'}
      {#if setup.value?.unfinished}
        <SetupSteps
          setup={setup.value.unfinished}
          backupHelp={noBackup?.todo ?? backupWarning}
          onchange={setup.reload}
        />
      {/if}
    {:else if isKnown}
      {const Shown = $derived(PARTS[part])}
      <Shown />
    {/if}
  </div>
</WorkPage>

<style>
  .panel {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
</style>
