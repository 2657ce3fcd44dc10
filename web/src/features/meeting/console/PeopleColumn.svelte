<!-- The console's people column: the quorum, then the roster by site or by what needs the chair. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import DoorOpen from '@lucide/svelte/icons/door-open';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import UserCheck from '@lucide/svelte/icons/user-check';
  import UserMinus from '@lucide/svelte/icons/user-minus';
  import UserSearch from '@lucide/svelte/icons/user-search';
  import WifiOff from '@lucide/svelte/icons/wifi-off';
  import { get } from '$lib/api/client';
  import { isGeneratedNumber } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { hasVoted } from '$features/secret_ballots/box';
  import { groupPeople, motionAtWork, type GroupKey } from './groups';
  import GuestPanel from '../guest/GuestPanel.svelte';
  import HelpButton from '../recovery/HelpButton.svelte';
  import { ledCell } from '../recovery/helping.svelte';
  import { groupBySite } from '../sites/site-groups';
  import SiteRoster from '../sites/SiteRoster.svelte';
  import RosterRow from './RosterRow.svelte';
  import QuorumPanel from './QuorumPanel.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const bySite = $derived(groupBySite(controller.view));
  const others = $derived(
    controller.view.people.filter((person) => !(bySite.length && person.checked_in)),
  );
  const list = $derived(groupPeople({ ...controller.view, people: others }));
  const motion = $derived(motionAtWork(controller.view));
  const alarming: GroupKey[] = ['dropped', 'not_voted', 'to_check'];

  /** Whoever keeps the list of members can call those whose connection broke. */
  const cell = self.me?.roles.find((held) => /^(secretary|deputy)$/.test(held.role))?.cell_id;

  const broken = $derived(controller.view.people.some((one) => one.attendance === 'dropped'));
  const roster = resource(() => (broken && cell ? get(`/api/cells/${cell}/members`) : null));
  const members = $derived(roster.value?.members ?? []);
  /** By name, as the log knows no telephones; none where two have the same. */
  function phoneOf(name: string): string {
    const found = members.filter((member) => member.name === name && !member.left_at);
    const phone = found.length === 1 ? found[0]!.phone : '';
    return isGeneratedNumber(phone) ? '' : phone;
  }

  const icons = {
    dropped: WifiOff,
    not_voted: Hourglass,
    voted: Check,
    to_check: UserSearch,
    present: UserCheck,
    expected: UserSearch,
    absent: UserMinus,
    gone: DoorOpen,
  };
</script>

<div class="column">
  <QuorumPanel {controller} />
  {#if ledCell(controller.view)}<HelpButton inset />{/if}
  <ErrorText text={roster.outage} />
  {#each bySite as group (group.site?.id ?? '')}
    <SiteRoster {controller} {group}>
      {#snippet row(person)}
        {const isMissed = $derived(person.attendance === 'dropped' && !hasVoted(motion, person.id))}
        <RosterRow {controller} {person} {motion} phone={isMissed ? phoneOf(person.name) : ''} />
      {/snippet}
    </SiteRoster>
  {/each}
  {#each list as group (group.key)}
    {const Icon = $derived(icons[group.key])}
    <h3 class={{ warn: alarming.includes(group.key) }}>
      <Icon size={20} />
      <b>{t(`group.${group.key}`, { n: group.people.length })}</b>
      {#if group.withoutVote}
        <span>{t('group.probationary', { n: group.withoutVote })}</span>
      {/if}
    </h3>
    <ul>
      {#each group.people as person (person.id)}
        <RosterRow
          {controller}
          {person}
          {motion}
          phone={group.key === 'dropped' ? phoneOf(person.name) : ''}
        />
      {/each}
    </ul>
  {/each}
  <GuestPanel {controller} />
</div>

<style>
  .column {
    flex: none;
    background: var(--surface);
  }
  h3 {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 0 12px;
    min-height: 39px;
    padding: 5px 20px;
    border-top: 1px solid var(--line);
    border-bottom: 1px solid var(--line);
    background: var(--sunken);
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  ul + h3 {
    border-top: 0;
  }
  h3 span {
    font-weight: 400;
  }
  .warn {
    background: var(--warn-tint);
    color: var(--warn);
  }
</style>
