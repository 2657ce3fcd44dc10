<!-- Raised hands: one choice for the whole room, then the exceptions, recorded at once. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Slash from '@lucide/svelte/icons/slash';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import type { Choice, Motion, Person } from '$lib/api/types';
  import { duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import { t } from '$texts/vi/names';
  import { secondsUntil } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import {
    isAtOwnSite,
    loggedHand,
    newHands,
    presides,
    provisionalCounts,
    votedAlone,
    votersInRoom,
    type Hand,
  } from '$features/session/console/marks';
  import { siteOf } from '$features/session/site-of';
  import NameGrid from '$features/session/console/NameGrid.svelte';
  import { keptHands } from './kept-hands';

  let { controller, motion }: { controller: ConsoleController; motion: Motion } = $props();
  const CHOICES = ['approve', 'disapprove', 'abstain'] as const;
  const ICONS = { approve: Check, disapprove: X, abstain: Minus, none: Slash };
  const columns = [...CHOICES, 'none' as const].map((value) => ({
    value,
    label: t(value),
    icon: ICONS[value],
  }));

  const sheet = untrack(() => keptHands(controller.view, motion));
  const people = $derived(votersInRoom(controller.view));
  const byHand = $derived(people.filter((person) => !votedAlone(motion, person.id)));
  /** Those whom the choice for the whole room covers. */
  const inSight = $derived(byHand.filter((person) => isAtOwnSite(controller.view, person)));
  const hands = $derived(newHands(controller.view, motion, sheet.value.marks));
  const counts = $derived(provisionalCounts(controller.view, motion, sheet.value.marks));
  const left = $derived(motion.closes_at ? secondsUntil(motion.closes_at, controller.now) : 0);

  const chosen = ({ id }: Person): Hand | undefined =>
    (votedAlone(motion, id) ? undefined : sheet.value.marks[id]) ?? loggedHand(motion, id);
  const having = (hand: Hand) => byHand.filter((person) => chosen(person) === hand);
  const exceptions = $derived(inSight.filter((person) => chosen(person) !== sheet.value.all));

  function chooseForAll(all: Choice) {
    const marks = Object.fromEntries(inSight.map(({ id }) => [id, all]));
    sheet.value = { all, marks: { ...sheet.value.marks, ...marks } };
  }
  function choose({ id }: Person, hand: Hand) {
    sheet.value = { ...sheet.value, marks: { ...sheet.value.marks, [id]: hand } };
  }

  function noteOn(person: Person): string {
    if (votedAlone(motion, person.id)) return t('hands.own');
    return inSight.includes(person) ? '' : (siteOf(controller.view, person.id)?.name ?? '');
  }

  async function record() {
    const sent = hands;
    if (controller.may('enter-hands')) {
      if (!(await controller.send('enter-hands', { motion: motion.id, hands: sent }))) return;
    } else {
      // A session convened by an earlier release takes one name at a time, and strikes none.
      for (const hand of sent.filter(({ choice }) => choice)) {
        if (!(await controller.send('enter-hand', { motion: motion.id, ...hand }))) return;
      }
    }
    // From here on the log speaks for these rows, also if somebody else corrects them.
    const marks = Object.entries(sheet.value.marks).filter(
      ([id, mark]) => !sent.some((hand) => hand.person === id && hand.choice === mark),
    );
    sheet.value = { ...sheet.value, marks: Object.fromEntries(marks) };
  }

  /** What is read out: every count, with the names of all but the largest group. */
  const readOut = $derived.by(() => {
    const groups = columns
      .map(({ value, label }) => ({ label: label.toLowerCase(), people: having(value) }))
      .filter((group) => group.people.length);
    const most = Math.max(...groups.map((group) => group.people.length));
    const named = groups.filter((group) => group.people.length < most);
    return {
      counts: groups.map((group) => `${group.people.length} ${group.label}`).join(', '),
      names: named
        .map((group) => `${group.people.map(({ name }) => name).join(', ')}: ${group.label}.`)
        .join(' '),
    };
  });

  $effect(() => {
    if (!hands.length) return;
    const raised = hands.filter(({ choice }) => choice).length;
    controller.offer = {
      head: t('hands.head', { counts: readOut.counts }),
      line: `${readOut.names} ${t('hands.read')}`.trim(),
      button: raised ? t('hands.record', { n: raised }) : t('hands.strike'),
      press: () => void record(),
      other: { button: t('again'), press: () => (sheet.value = { marks: {} }) },
    };
    return () => (controller.offer = null);
  });
</script>

<NameGrid
  {people}
  {columns}
  {chosen}
  usual={sheet.value.all}
  note={noteOn}
  foot={presides(controller.view) ? totals : undefined}
  locked={({ id }) => votedAlone(motion, id)}
  onchoose={choose}
>
  {#snippet head()}
    <h2>{t('all')}</h2>
    <div class="choices">
      {#each CHOICES as choice (choice)}
        <Button
          small
          kind={sheet.value.all === choice ? 'second' : 'quiet'}
          onclick={() => chooseForAll(choice)}
        >
          <span class="sr">{t('all')}</span>
          {t(choice).toLowerCase()}
        </Button>
      {/each}
    </div>
    {#if sheet.value.all && exceptions.length}<b>{t('except', { n: exceptions.length })}</b>{/if}
    <b class="time">
      {#if left >= 0}<Digits text={t('left', { time: duration(left) })} />{:else}{t('over')}{/if}
    </b>
  {/snippet}
</NameGrid>

{#snippet totals()}
  <p class="second">{t('hands.sum', { needed: motion.needed, base: motion.base })}</p>
  <ul>
    {#each CHOICES as choice (choice)}<li><b>{counts[choice]}</b> {t(choice)}</li>{/each}
    <li><b>{counts.waiting}</b> {t('hands.waiting')}</li>
    {#each ['unlinked', 'kept_out', 'absent'] as const as kind (kind)}
      {#if counts[kind]}<li><b>{counts[kind]}</b> {t(`hands.${kind}`)}</li>{/if}
    {/each}
  </ul>
{/snippet}

<style>
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 10px;
  }
  @container (max-width: 30rem) {
    .choices {
      order: 1;
      flex: 1 0 100%;
      gap: 6px;
    }
    .choices > :global(*) {
      flex: 1 1 5.5rem;
      padding-inline: 4px;
    }
  }
  .time {
    margin-left: auto;
  }
  p {
    font-size: 1rem;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 20px;
    font-size: 1.0625rem;
  }
  li b {
    font-size: 1.875rem;
    font-weight: 700;
    line-height: 1.2;
  }
</style>
