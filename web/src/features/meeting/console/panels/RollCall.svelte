<!-- The roll: everybody who is still unknown, those who have come first, with the acts beside. -->
<script lang="ts">
  import { t } from '$texts/vi/chair';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { groupPeople, UNKNOWN } from '../groups';
  import RosterRow from '../RosterRow.svelte';
  import Panel from '$features/session/console/Panel.svelte';
  import { t as course } from '$texts/vi/course';

  let { controller }: { controller: ConsoleController } = $props();
  const unknown = $derived(
    groupPeople(controller.view).filter((group) => UNKNOWN.includes(group.key)),
  );
</script>

<Panel title={t('roll.title')}>
  <p class="second">{controller.view.mode === 'in_room' ? course('room.roll') : t('roll.help')}</p>
  {#if controller.view.room_code && controller.view.mode !== 'online'}
    <p>
      <span class="second">{t('waiting.room_code')}:</span>
      <b class="code">{controller.view.room_code}</b>
    </p>
  {/if}
  <p class="all" role="status">{unknown.length ? '' : t('roll.all_known')}</p>
  {#each unknown as group (group.key)}
    <h3>{t(`group.${group.key}`, { n: group.people.length })}</h3>
    <ul>
      {#each group.people as person (person.id)}<RosterRow {controller} {person} roll />{/each}
    </ul>
  {/each}
</Panel>

<style>
  h3,
  ul {
    margin: 0 -20px;
  }
  h3 {
    margin-bottom: -12px;
    padding: 6px 20px;
    border-block: 1px solid var(--line);
    background: var(--sunken);
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  ul:last-child {
    margin-bottom: -16px;
  }
  .all {
    font-weight: 600;
  }
  .all:empty {
    display: none;
  }
  .code {
    letter-spacing: 0.06em;
  }
</style>
