<!-- A cell's page for its leaders: sessions, calendar, members, authorisations and dispatches. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { get } from '$lib/api/client';
  import type { SessionListed } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day, weekday } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import { resource } from '$lib/resource.svelte';
  import { go, router } from '$lib/router.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Tabs from '$lib/ui/Tabs.svelte';
  import { convene } from '$texts/vi/convene';
  import Received from '../dispatches/Received.svelte';
  import Eligibility from './Eligibility.svelte';
  import FirstSteps from './FirstSteps.svelte';
  import Members from './Members.svelte';
  import Authorisations from './Authorisations.svelte';
  import Calendar from '../course/Calendar.svelte';

  let { cell }: { cell: string } = $props();
  const t = texts(convene);
  const loaded = resource(() => Promise.all([get('/api/cells'), get('/api/sessions')]));
  const about = $derived(loaded.value?.[0].cells.find((one) => one.id === cell));
  const sessions = $derived(loaded.value?.[1].sessions.filter((one) => one.cell_id === cell));
  /** Permits entered since the page was opened: what they decide is asked for anew. */
  let permits = $state(0);

  const role = $derived(
    self.has('secretary', cell)
      ? t('role.secretary')
      : self.has('deputy', cell)
        ? t('role.deputy')
        : '',
  );

  /** Nothing was summoned yet: the way to it stands above all else. */
  const beginning = $derived(!!role && !!sessions?.every((one) => one.stage === 'draft'));

  const PARTS = {
    sessions: 'cell.sessions',
    calendar: 'cell.calendar',
    members: 'cell.members',
    permit: 'cell.permit',
    above: 'cell.above',
  } as const;
  type Part = keyof typeof PARTS;
  /** An administrator keeps the list of members, and no more of a cell. */
  const parts = $derived<Part[]>(
    role ? ['sessions', 'calendar', 'members', 'permit', 'above'] : ['members'],
  );
  const asked = $derived(new URLSearchParams(router.search).get('phan') as Part);
  let chosen = $state<Part>('sessions');
  $effect.pre(() => {
    // While the next page is on its way this one still stands, under an address not its own.
    if (asked in PARTS) chosen = asked;
  });
  const tab = $derived(parts.includes(chosen) ? chosen : 'members');
  const open = (part: Part) => go(`/chi-bo/${cell}?phan=${part}`, { replace: true });

  function way(session: SessionListed): { href: string; label: string } {
    if (session.cancelled) {
      return { href: `/phien/${session.id}/chuan-bi`, label: t('cell.open.convened') };
    }
    switch (session.stage) {
      case 'draft':
        return { href: `/phien/${session.id}/chuan-bi`, label: t('cell.open.draft') };
      case 'convened':
        return { href: `/phien/${session.id}/chuan-bi`, label: t('cell.open.convened') };
      case 'closed':
      case 'abandoned':
      case 'adjourned':
        return { href: `/phien/${session.id}/sau-hop`, label: t('cell.open.closed') };
      default:
        return { href: `/phien/${session.id}/chu-tri`, label: t('cell.open.running') };
    }
  }
</script>

<svelte:head><title>{about?.name ?? t('loading')}</title></svelte:head>

<WorkHeader
  title={about?.name ?? self.me?.cell_name ?? ''}
  detail={about
    ? `${about.committee}. ${t('cell.counts', { official: about.official, probationary: about.probationary })}`
    : ''}
  who={self.me?.name ?? ''}
  {role}
  back={role ? '/' : '/quan-tri'}
  backLabel={role ? '' : t('role.administrator')}
/>
{#if loaded.error}<Banner urgent title={loaded.error} />{/if}
<main>
  <Tabs
    label={t('cell.sections')}
    panel="cell"
    bind:value={() => tab, open}
    tabs={parts.map((value) => ({ value, label: t(PARTS[value]) }))}
  />
  <div class="panel" role="tabpanel" id="cell-{tab}" aria-labelledby="cell-tab-{tab}">
    {#if beginning}
      {#key permits}<FirstSteps {cell} part={tab} sessions={sessions ?? []} />{/key}
    {/if}
    {#if tab === 'sessions'}
      <div class="head">
        <h2>{t('cell.sessions')}</h2>
        <Button kind={beginning ? 'second' : 'primary'} href="/chi-bo/{cell}/phien-moi">
          {#snippet icon()}<Plus size={22} />{/snippet}
          {t('cell.new_session')}
        </Button>
      </div>
      {#if sessions?.length}
        <Rows>
          {#each sessions as session (session.id)}
            {@const link = way(session)}
            <li>
              <div>
                <b>{session.title}</b>
                <span class="meta">
                  {clock(session.starts_at)}, {weekday(session.starts_at)}
                  {day(session.starts_at)}, {session.place}
                </span>
              </div>
              <Chip kind={session.stage === 'draft' ? 'line' : 'quiet'}>
                {t(session.cancelled ? 'stage.cancelled' : `stage.${session.stage}`)}
              </Chip>
              <Button small kind="quiet" href={link.href}>
                {link.label}<span class="sr">: {session.title}</span>
              </Button>
            </li>
          {/each}
        </Rows>
      {:else if sessions}
        <p class="second">{t('cell.no_sessions')}</p>
      {:else}
        <p class="second" role="status">{t('loading')}</p>
      {/if}
    {:else if tab === 'calendar'}
      <Calendar {cell} />
    {:else if tab === 'members'}
      <Members {cell} />
    {:else if tab === 'above'}
      <Received {cell} />
    {:else}
      {#key permits}<Eligibility {cell} />{/key}
      <Authorisations {cell} issuer={about?.committee ?? ''} added={() => permits++} />
    {/if}
  </div>
</main>

<style>
  main {
    flex: 1;
    min-width: 0;
  }
  .panel {
    display: flex;
    flex-direction: column;
    gap: 20px;
    max-width: 1080px;
    margin: 0 auto;
    padding: 20px 24px 40px;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
  }
  @media (max-width: 599px) {
    .panel {
      padding: 16px var(--side) 32px;
    }
  }
</style>
