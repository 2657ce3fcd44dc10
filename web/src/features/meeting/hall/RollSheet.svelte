<!-- The roll of the meeting room: all present, then the exceptions, recorded at once. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import type { Person } from '$lib/api/types';
  import { Remembered } from '$lib/state/remembered.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/names';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import RosterRow from '../console/RosterRow.svelte';
  import {
    allPresent,
    isAtOwnSite,
    loggedPresence,
    mayBeRemote,
    newPresence,
    uncounted,
    type Marks,
    type Presence,
  } from '$features/session/console/marks';
  import NameGrid from '$features/session/console/NameGrid.svelte';
  import { siteOf } from '$features/session/site-of';

  let { controller }: { controller: ConsoleController } = $props();
  const ICONS = { in_room: Check, excused: Minus, unseen: X };
  const columns = (['in_room', 'excused', 'unseen'] as const).map((value) => ({
    value,
    label: t(value),
    icon: ICONS[value],
  }));

  const place = untrack(() => `roll:${controller.view.id}`);
  const marks = new Remembered<Marks<Presence>>(place, {}, 'tab');
  const reasons = new Remembered<Marks<string>>(`${place}:reasons`, {}, 'tab');
  const view = $derived(controller.view);
  const people = $derived(uncounted(view));
  const added = $derived(newPresence(view, marks.value));
  /** These answer the roll themselves, or are vouched for. */
  const remote = $derived(
    view.people.filter(
      (one) => one.attendance === 'dropped' || (people.includes(one) && mayBeRemote(view, one)),
    ),
  );

  const chosen = (person: Person) => marks.value[person.id] ?? loggedPresence(person);
  const reasonOf = (person: Person) => reasons.value[person.id] ?? person.reason;

  function noteOn(person: Person): string {
    const site = isAtOwnSite(view, person) ? '' : siteOf(view, person.id)?.name;
    const remark = mayBeRemote(view, person) ? t('roll.connected') : person.reason;
    return [site, remark].filter(Boolean).join('. ');
  }

  async function record() {
    const { present, excused } = added;
    const ids = present.map(({ id }) => id);
    const commands: [string, Record<string, unknown>][] = controller.may('mark-all-in-room')
      ? ids.length
        ? [['mark-all-in-room', { people: ids }]]
        : []
      : ids.map((person) => ['mark-in-room', { person }]);
    for (const one of excused) {
      commands.push(['mark-absent', { person: one.id, with_reason: true, reason: reasonOf(one) }]);
    }
    for (const [command, body] of commands) if (!(await controller.send(command, body))) return;
    // An entry that is struck later must not come back as a mark.
    const done = new Set([...present, ...excused].map(({ id }) => id));
    marks.value = Object.fromEntries(Object.entries(marks.value).filter(([id]) => !done.has(id)));
  }

  $effect(() => {
    const { present, excused } = added;
    if (!present.length && !excused.length) return;
    const counts = [
      present.length && `${present.length} ${t('in_room')}`,
      excused.length && `${excused.length} ${t('excused')}`,
    ];
    const unexplained = excused.find((person) => !reasonOf(person).trim());
    controller.offer = {
      head: t('roll.head', { counts: counts.filter(Boolean).join(', ').toLowerCase() }),
      line: t('roll.read'),
      button: t('roll.record', { n: present.length + excused.length }),
      blocked: unexplained && t('roll.reason.missing', { name: unexplained.name }),
      press: () => void record(),
      other: { button: t('again'), press: () => (marks.value = {}) },
    };
    return () => (controller.offer = null);
  });
</script>

<NameGrid
  {people}
  {columns}
  {chosen}
  usual="in_room"
  note={noteOn}
  onchoose={({ id }, mark) => (marks.value = { ...marks.value, [id]: mark })}
>
  {#snippet head()}
    {#if people.length}
      <Button small onclick={() => (marks.value = { ...allPresent(view), ...marks.value })}>
        {t('roll.all')}
      </Button>
      <p class="second">{t('roll.help')}</p>
    {:else}
      <h2 role="status">{t('roll.done')}</h2>
    {/if}
    {#if view.room_code}<p class="code">{t('roll.code')}: <b>{view.room_code}</b></p>{/if}
  {/snippet}
  {#snippet below(person)}
    {#if !person.reason && added.excused.includes(person)}
      <div class="reason">
        <Field
          label={t('roll.reason', { name: person.name })}
          maxlength={200}
          bind:value={
            () => reasonOf(person),
            (typed) => (reasons.value = { ...reasons.value, [person.id]: typed })
          }
        />
      </div>
    {/if}
  {/snippet}
  {#snippet after()}
    {#if remote.length}
      <h2 class="remote">{t('roll.online', { n: remote.length })}</h2>
      <ul>
        {#each remote as person (person.id)}<RosterRow {controller} {person} roll />{/each}
      </ul>
    {/if}
  {/snippet}
</NameGrid>

<style>
  p {
    font-size: 1rem;
  }
  .code {
    margin-left: auto;
  }
  .code b {
    letter-spacing: 0.06em;
  }
  .reason {
    padding: 0 8px 8px;
  }
  .remote {
    padding: 6px 20px;
    background: var(--sunken);
    font-size: 1.0625rem;
  }
</style>
