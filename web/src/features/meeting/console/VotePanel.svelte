<!-- The panel of the current vote: motion, count, who has not voted, and closing. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Eye from '@lucide/svelte/icons/eye';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Minus from '@lucide/svelte/icons/minus';
  import Timer from '@lucide/svelte/icons/timer';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import X from '@lucide/svelte/icons/x';
  import type { Choice, Motion } from '$lib/api/types';
  import { clockSeconds, duration } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Digits from '$lib/ui/Digits.svelte';
  import VoteMeter from './VoteMeter.svelte';
  import { t } from '$texts/vi/chair';
  import { secondsUntil } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { keptOut, withoutLink } from '$features/session/console/marks';
  import VoteSum from './VoteSum.svelte';

  /** The people panel has them all. */
  const MOST_NAMES = 8;

  interface Props {
    controller: ConsoleController;
    motion: Motion;
  }
  let { controller, motion }: Props = $props();

  const counted = $derived(motion.approve !== null);
  const approve = $derived(motion.approve ?? 0);
  const disapprove = $derived(motion.disapprove ?? 0);
  const abstain = $derived(motion.abstain ?? 0);
  const { hindered = 0, absent = 0 } = $derived(motion);
  const left = $derived(motion.closes_at ? secondsUntil(motion.closes_at, controller.now) : 0);
  const waiting = $derived(
    controller.view.people.filter(
      (person) => person.votes && !motion.ballots.some((ballot) => ballot.person === person.id),
    ),
  );
  const late = $derived(
    waiting.filter((person) => person.attendance === 'present').map((person) => person.name),
  );
  const unchecked = $derived(keptOut(motion));
  const unlinked = $derived(withoutLink(motion));
  const namesOf = (ids: string[]) => ids.map((id) => controller.name(id)).join(', ');
  const words: Record<Choice, string> = {
    approve: t('vote.approve'),
    disapprove: t('vote.disapprove'),
    abstain: t('vote.abstain'),
  };
  const mine = $derived(motion.ballots.find((ballot) => ballot.person === controller.view.me));
</script>

<section class="panel" aria-labelledby="motion-{motion.id}">
  <header>
    <Chip kind="line">
      {#snippet icon()}<Eye size={18} />{/snippet}
      {t('vote.open')}
    </Chip>
    {#if motion.attempt > 1}<Chip kind="warn">{t('vote.attempt', { n: motion.attempt })}</Chip>{/if}
    <span class="state">
      {#if motion.state === 'open' && motion.closes_at}
        <span class="timer"><Timer size={22} /></span>
        {#if left >= 0}
          <span>{t('vote.left')} <Digits text={duration(left)} /></span>
        {:else}
          <span class="warn">{t('vote.over', { time: duration(-left) })}</span>
        {/if}
      {:else}
        {t(`vote.state.${motion.state}`)}
      {/if}
    </span>
  </header>
  <h2 id="motion-{motion.id}">{motion.text}</h2>

  {#if motion.state === 'proposed'}
    <p class="basis">{motion.rule}</p>
  {:else if motion.state === 'void'}
    <p class="basis warn">{t('vote.void.done', { reason: motion.void_reason })}</p>
  {:else}
    {#if motion.state === 'open'}
      <div class="line mine">
        {#if motion.my_choice}
          <Check size={20} class="ok" />
          <span>
            {t('vote.mine')} <b>{words[motion.my_choice]}</b>{#if mine}, {clockSeconds(
                mine.at,
              )}{/if}
          </span>
        {:else if controller.may('cast-ballot')}
          <TriangleAlert size={20} class="warn" /><span>{t('vote.mine.none')}</span>
        {/if}
        {#if controller.chairs && motion.my_choice && controller.may('cast-ballot')}
          <Button small kind="quiet" onclick={() => controller.do('cast-ballot')}>
            {t('vote.change')}
          </Button>
        {/if}
      </div>
    {/if}
    <div class="tally">
      {#if counted}
        <p class="big">
          <strong>{approve}/{motion.base}</strong>
          <span>{t('vote.needs', { n: motion.needed })}</span>
          {#if motion.passed === true}
            <Chip kind="ok">{#snippet icon()}<Check size={18} />{/snippet}{t('vote.passed')}</Chip>
          {:else if motion.passed === false}
            <Chip kind="warn">{#snippet icon()}<X size={18} />{/snippet}{t('vote.failed')}</Chip>
          {:else if approve >= motion.needed}
            <Chip kind="ok">
              {#snippet icon()}<Check size={18} />{/snippet}{t('vote.enough.half')}
            </Chip>
          {:else}
            <Chip>{t('vote.not_yet')}</Chip>
          {/if}
        </p>
      {:else}
        <p class="big">
          <strong>{t('vote.hidden', { cast: motion.cast, base: motion.base })}</strong>
        </p>
      {/if}
      {#if counted}
        <VoteMeter
          counts={{ approve, disapprove, abstain, hindered, absent }}
          base={motion.base}
          needed={motion.needed}
          neededLabel={t('vote.needs', { n: motion.needed })}
          label={t('vote.meter', {
            approve,
            disapprove,
            abstain,
            not_voted: motion.not_voted,
            needed: motion.needed,
          })}
        />
        <VoteSum {motion} />
      {/if}
    </div>
    <p class="basis">{motion.rule}</p>
    {#if motion.state === 'open'}
      {#if late.length}
        <p class="line late">
          <Hourglass size={20} />
          <span>
            <b>{t('vote.late', { n: late.length })}</b>
            {late.slice(0, MOST_NAMES).join(', ')}{late.length > MOST_NAMES
              ? t('vote.late.more', { n: late.length - MOST_NAMES })
              : ''}
          </span>
        </p>
      {/if}
      {#if unlinked.length}
        <p class="line warn">
          <TriangleAlert size={20} />
          {t('vote.disconnected', { names: namesOf(unlinked) })}
        </p>
      {/if}
      {#if unchecked.length}
        <p class="line warn">
          <TriangleAlert size={20} />
          {t('vote.kept_out', { names: namesOf(unchecked) })}
        </p>
      {/if}
    {:else}
      <h3>{t('vote.objections')}</h3>
      {#if motion.objections.length}
        <ul class="objections">
          {#each motion.objections as text, i (i)}<li><TriangleAlert size={20} />{text}</li>{/each}
        </ul>
      {:else}
        <p class="basis">{t('vote.no_objection')}</p>
      {/if}
      {#if motion.ballots.length}
        <h3>{t('vote.names')}</h3>
        <ul class="names">
          {#each motion.ballots as ballot (ballot.person)}
            <li>
              <span>{controller.name(ballot.person)}</span>
              <span class="choice">
                {#if ballot.choice === 'approve'}<Check size={18} />
                {:else if ballot.choice === 'disapprove'}<X size={18} />
                {:else}<Minus size={18} />{/if}
                {words[ballot.choice]}{#if ballot.by_hand}, {t(
                    'vote.by_hand',
                  )}{:else if ballot.by_telephone}, {t('vote.by_telephone')}{/if}
              </span>
            </li>
          {/each}
        </ul>
      {/if}
    {/if}
  {/if}
</section>

<style>
  .panel {
    flex: 1 0 auto;
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 16px 24px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 10px;
  }
  .state {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    margin-left: auto;
    font-size: 1.25rem;
    font-weight: 600;
  }
  h2 {
    white-space: pre-line;
    overflow-wrap: anywhere;
    font-size: 1.5625rem;
    font-weight: 700;
    line-height: 1.35;
    letter-spacing: -0.01em;
  }
  h3 {
    padding-top: 8px;
    font-size: 1.0625rem;
  }
  .big {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 14px;
  }
  .big strong {
    font-size: 4.25rem;
    font-weight: 700;
    line-height: 1.1;
    letter-spacing: -0.02em;
  }
  .big > span {
    font-size: 1.75rem;
    font-weight: 600;
  }
  .big :global(.chip) {
    align-self: center;
  }
  .basis {
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  .warn {
    color: var(--warn);
  }
  .timer {
    display: grid;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 12px;
    font-size: 1.0625rem;
  }
  .line.late {
    flex-wrap: nowrap;
    align-items: flex-start;
    color: var(--warn);
  }
  .late :global(svg) {
    margin-top: 3px;
  }
  .mine {
    padding-bottom: 6px;
    border-bottom: 1px solid var(--line);
  }
  .mine > span {
    flex: 1;
    min-width: 200px;
  }
  .line :global(.ok) {
    color: var(--ok);
  }
  .line :global(.warn) {
    color: var(--warn);
  }
  .objections li,
  .names li,
  .choice {
    display: flex;
    align-items: center;
    gap: 10px;
  }
  .objections li {
    color: var(--warn);
    font-weight: 600;
  }
  .names {
    columns: 2 300px;
    column-gap: 32px;
  }
  .names li {
    justify-content: space-between;
    min-height: 40px;
    padding: 4px 0;
    border-bottom: 1px solid var(--line);
    break-inside: avoid;
  }
  .choice {
    font-size: 1rem;
    color: var(--ink-2);
  }
  /* On a low desk the sum matters more than the size of its first number. */
  @media (max-height: 900px) {
    .panel {
      gap: 4px;
      padding-block: 12px;
    }
    h2 {
      font-size: 1.375rem;
    }
    .big strong {
      font-size: 2.75rem;
    }
  }
  @media (max-width: 56em), (max-height: 30em) {
    .panel {
      padding: 8px 12px;
    }
    .tally {
      order: -1;
      margin-bottom: 6px;
      padding: 8px 12px;
      border: 1px solid var(--line);
      border-radius: var(--r-card);
    }
    .state {
      font-size: 1rem;
    }
    .timer {
      display: none;
    }
    h2 {
      font-size: 1.125rem;
    }
    .big {
      gap: 4px 8px;
    }
    .big > span {
      font-size: 1.125rem;
    }
    .big strong {
      font-size: 1.875rem;
    }
  }
</style>
