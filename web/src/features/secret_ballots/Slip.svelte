<!-- A secret slip: mark, review, send. The marks exist only here, and go with this component. -->
<script lang="ts">
  import VideoOff from '@lucide/svelte/icons/video-off';
  import { tick, untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { Action } from '$lib/state/action.svelte';
  import { errorMessage } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { castSecretBallot } from './protocol/cast';
  import { checkElection, type Checked } from './protocol/check';
  import { makeBallot, type Encrypted } from './protocol/client';
  import { examine, kindOf, press, unmarked, type Marks } from './protocol/marks';
  import { LogNotLoaded } from '$features/session/protocol/signed-commands';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { t } from '$texts/vi/slip';
  import { vote } from '$texts/vi/vote';
  import { markingHint, reviewWarning } from './hints';
  import SlipHead from './SlipHead.svelte';
  import SlipReview from './SlipReview.svelte';
  import SlipRows from './SlipRows.svelte';
  import type { Voter } from './voter.svelte';

  interface Props {
    voter: Voter;
    above: Snippet;
    /** How the slip is kept from others' eyes. */
    privacy: string;
    /** Camera and screen sharing have stopped, if there were any. */
    unwatched: boolean;
    onfactor: (then: () => void) => void;
  }
  let { voter, above, privacy, unwatched, onfactor }: Props = $props();
  /** The button that sends appears under the finger that asked for the review. */
  const DOUBLE_TAP_MS = 700;
  const { live, motion } = $derived(voter);

  let checked = $state.raw<Checked | null>(null);
  let marks = $state.raw<Marks>([]);
  let reviewing = $state(false);
  let tooSoon = $state(false);
  let progress = $state(0);
  let top = $state<HTMLElement>();
  // On a short or enlarged screen only the buttons stay in sight, to leave room for the names.
  const short = new MediaQuery('max-height: 42em');
  const scrollsHint = $derived(short.current && !reviewing);

  const describe = (error: unknown) =>
    error instanceof LogNotLoaded ? texts(vote)('notYet') : errorMessage(error);
  const opening = new Action({ describe });
  const casting = new Action({ describe, stepUp: (retry) => onfactor(retry) });

  const check = () =>
    opening.run(async () => {
      checked = await checkElection(live, motion.id);
      marks = unmarked(checked.slip);
    });
  // Again when the connection is back, unless the slip is already there.
  const connected = $derived(live.link === 'open');
  $effect(() => {
    void connected;
    untrack(() => checked || void check());
  });

  const slip = $derived(unwatched && !live.broken ? checked?.slip : undefined);
  const kind = $derived(slip && kindOf(slip));
  const labels = $derived(
    slip?.names.length ? slip.names.map((id) => live.name(id)) : [motion.text],
  );
  const finding = $derived(slip && examine(slip, marks));
  const hint = $derived(
    slip && finding && (reviewing ? reviewWarning : markingHint)(slip, finding),
  );

  // Encrypting begins with the review, so that a slow phone works while its owner reads.
  let encrypted: Promise<Encrypted> | null = null;
  function encrypt({ election, slip }: Checked) {
    progress = 0;
    const made: Promise<Encrypted> = makeBallot(election, slip, [...marks], (done) => {
      if (encrypted === made) progress = done;
    });
    made.catch(() => encrypted === made && (encrypted = null)); // sending tries again
    return (encrypted = made);
  }

  async function turn(toReview: boolean) {
    if (toReview && checked) void encrypt(checked);
    reviewing = tooSoon = toReview;
    casting.error = '';
    await tick();
    top?.closest('.sheet')?.scrollTo(0, 0);
    top?.closest('.body')?.scrollTo(0, 0);
    top?.querySelector('h1')?.focus({ preventScroll: true });
  }
  $effect(() => {
    if (!tooSoon) return;
    const timer = setTimeout(() => (tooSoon = false), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  });

  const send = () =>
    casting.run(async () => {
      if (!checked || !self.installation || !voter.marking) return;
      const { id } = self.installation;
      const ballot = await (encrypted ?? encrypt(checked));
      voter.cast(await castSecretBallot(live, id, motion, checked, ballot));
    });
</script>

{#snippet advice()}
  {#if hint && !casting.busy}
    {#key reviewing}
      <p class={['hint', { warn: hint.warn }]} role={reviewing ? 'alert' : 'status'}>
        <b>{hint.title}</b>
        {hint.text}
      </p>
    {/key}
  {/if}
{/snippet}

<Sheet
  bare
  apart={!reviewing}
  label={motion.text}
  firm={casting.busy}
  closer={false}
  {above}
  onclose={() => voter.close()}
>
  <div class="slip" bind:this={top}>
    <SlipHead {live} {motion} />
    <h1 tabindex="-1">{reviewing ? t('reviewTitle') : motion.text}</h1>
    {#if live.alarm}
      <Banner urgent title={live.alarm.title}>{live.alarm.why}</Banner>
    {:else if opening.error}
      <Banner urgent title={opening.error} />
    {:else if !slip}
      <p role="status">{t('loading')}</p>
    {:else if casting.busy}
      <div class="progress" role="status">
        <b>{t('preparing')}</b>
        <progress value={progress} aria-label={t('preparing')}></progress>
        {t('preparingWhy')}
      </div>
    {:else if reviewing}
      <p>{motion.text}</p>
      <SlipReview {slip} {labels} {marks} />
    {:else}
      <p>
        {#if kind === 'strike'}
          {t('how.elect')}
          <b>{t('how.seats', { seats: slip.seats, names: slip.names.length })}</b>
          {t('how.strike')}
        {:else if kind === 'question'}{t('how.question', {
            needed: motion.needed,
            base: motion.base,
          })}
        {:else if kind}{t(`how.${kind}`)}{/if}
        {#if voter.voted}{t('stands')}{/if}
      </p>
      {#if motion.draft}
        <Lazy
          of={() => import('$features/session/vote/BallotText.svelte')}
          given={{ live, motion, above, onchecked() {} }}
        />
      {/if}
      <p class="privacy"><VideoOff size={20} />{privacy}</p>
      <SlipRows
        {slip}
        {labels}
        {marks}
        onpress={(row, column) => (marks = press(slip, marks, row, column))}
      />
      {#if scrollsHint}{@render advice()}{/if}
    {/if}
  </div>
  {#snippet foot()}
    <div class="foot">
      {#if casting.error}<Banner urgent title={casting.error} />{/if}
      {#if !scrollsHint}{@render advice()}{/if}
      {#if !casting.busy}
        <div class="acts">
          {#if slip && reviewing}
            <Button kind="quiet" onclick={() => turn(false)}>{t('edit')}</Button>
            <Button kind={hint ? 'second' : 'primary'} busy={tooSoon} onclick={send}>
              {t(hint ? 'sendAnyway' : 'send')}
            </Button>
          {:else}
            <Button kind="quiet" onclick={() => voter.close()}>{t('later')}</Button>
            {#if slip}
              <Button
                kind="primary"
                quietReason
                lock={false}
                blocked={finding?.level === 'blocked' ? hint?.title : ''}
                onclick={() => turn(true)}
              >
                {t('review')}
              </Button>
            {:else if opening.error}
              <Button onclick={check}>{t('retry')}</Button>
            {/if}
          {/if}
        </div>
      {/if}
    </div>
  {/snippet}
</Sheet>

<style>
  .slip,
  .foot,
  .progress {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  h1 {
    white-space: pre-line;
    overflow-wrap: anywhere;
    outline: none;
  }
  .privacy {
    display: flex;
    gap: 10px;
    margin-bottom: 4px;
    font-size: 1rem;
    line-height: 1.35;
    color: var(--ink-2);
  }
  .privacy > :global(svg) {
    flex: none;
    margin-top: 2px;
  }
  .progress {
    gap: 14px;
    margin-top: 48px;
  }
  .progress b {
    font-size: 1.3125rem;
  }
  progress {
    width: 100%;
    height: 28px;
    accent-color: var(--ink);
  }
  /* Two lines high whatever it says. */
  .hint {
    display: flex;
    flex-direction: column;
    justify-content: center;
    min-height: calc(2.9rem + 16px);
    padding: 8px 14px;
    border-radius: var(--r-control);
    background: var(--sunken);
    font-size: 1rem;
    line-height: 1.35;
  }
  .hint b {
    font-size: 1.0625rem;
  }
  .warn {
    background: var(--warn-tint);
    color: var(--warn);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  .acts > :global(.button) {
    flex: 1 1 auto;
    padding-inline: 12px;
    border-width: 2px;
  }
  .acts > :global(.button:not(.quiet)) {
    flex-grow: 6;
  }
  @media (max-height: 34em) {
    .privacy {
      order: 1;
    }
    .acts > :global(.button) {
      font-size: min(1.0625rem, 22px);
    }
  }
</style>
