<!-- The ballot form, then its receipt, which is final only when the log has the ballot. -->
<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import Check from '@lucide/svelte/icons/check';
  import Minus from '@lucide/svelte/icons/minus';
  import X from '@lucide/svelte/icons/x';
  import { Action } from '$lib/state/action.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { errorMessage } from '$lib/api/client';
  import type { Choice, Document, Motion } from '$lib/api/types';
  import { focusOn } from '$lib/browser/focus';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { castBallot, LogNotLoaded } from '../protocol/signed-commands';
  import type { LiveSession } from '../protocol/live.svelte';
  import { headingOf } from '../protocol/question';
  import { receiptOf, sentElsewhere, type Receipt } from '../protocol/receipts';
  import { vote } from '$texts/vi/vote';
  import ReceiptView from './Receipt.svelte';
  import TimeLeft from './TimeLeft.svelte';

  interface Props {
    live: LiveSession;
    motion: Motion;
    above: Snippet;
    /** Opened by a press: it may be left without a vote, as it may after one. */
    sought?: boolean;
    onclose: () => void;
    onfactor: (then: () => void) => void;
    onread: (document: Document) => void;
  }
  let { live, motion, above, sought = false, onclose, onfactor, onread }: Props = $props();
  const t = texts(vote);
  const options = [
    { choice: 'approve', icon: Check },
    { choice: 'disapprove', icon: X },
    { choice: 'abstain', icon: Minus },
  ] as const;

  let chosen = $state<Choice | null>(null);
  let receipt = $state.raw<Receipt | null>(null);
  let receiptLoaded = $state(false);
  /** Whether the draft shown is the one voted on. The choices wait for that; null until known. */
  let textShown = $state<boolean | null>(null);
  const action = new Action({
    stepUp: (retry) => onfactor(retry),
    describe: (error) => (error instanceof LogNotLoaded ? t('notYet') : errorMessage(error)),
  });

  const documents = $derived(
    (live.view?.documents ?? []).filter((one) => one.item_id === motion.item_id),
  );

  // What this device knows of this motion: perhaps sent before a reload, perhaps confirmed since.
  $effect(() => {
    void [live.outbox.pending, live.outbox.resumed];
    void live.view?.motion?.my_ballot_seq;
    receiptOf(live.account, live.session, motion).then(
      (kept) => {
        if (kept && kept.command_id !== changing && !lost(kept)) receipt = kept;
        receiptLoaded = live.outbox.resumed;
      },
      () => (receiptLoaded = true),
    );
  });

  /** Neither answered nor on its way: it has to be sent anew. */
  const lost = ({ ack, refused, command_id }: Receipt) =>
    live.outbox.resumed &&
    !ack &&
    !refused &&
    !live.outbox.pending.some((item) => item.command_id === command_id);

  // The result replaces the receipt, unless that has to say that the ballot is not in the log.
  $effect(() => {
    const done = shown ? shown.ack && motion.state !== 'closed' : receiptLoaded && !action.busy;
    if (done && motion.state !== 'open') onclose();
  });

  /** The ballot that is being replaced: its receipt must not come back over the options. */
  let changing = $state<string | null>(null);
  const later = $derived(changing === null ? sentElsewhere(motion, receipt) : null);
  const shown = $derived(changing === null ? (later ?? receipt) : null);

  const saying = (choice: Choice) => t('sendChoice', { choice: t(choice) });
  /** The matter and who sees the vote do not fit above the choices: they are read first. */
  let low = $state(false);
  /** With large letters not even its first lines stand above them. */
  let cramped = $state(false);
  /** Past the matter, at the choices. */
  let choosing = $state(false);
  const step = $derived.by(() => low && (choosing ? 'choosing' : 'reading'));

  let choices = $state<HTMLElement>();
  /** The group gets the focus: a ring around its first choice would suggest that one. */
  async function toChoices() {
    choosing = true;
    await tick();
    if (choices) focusOn(choices);
  }

  function whole(matter: HTMLElement) {
    const body = matter.closest<HTMLElement>('.body')!;
    const watch = new ResizeObserver(async () => {
      const over = () =>
        matter.offsetTop + matter.offsetHeight > body.offsetTop + body.clientHeight;
      low = cramped = false;
      await tick();
      low = over();
      await tick();
      cramped = over();
    });
    watch.observe(matter);
    watch.observe(body);
    return () => watch.disconnect();
  }

  /** Counts up to draw the choices anew. */
  let drawn = $state(0);

  /** What is signed is what the button says, whatever else has written on this page. */
  function press({ currentTarget }: MouseEvent) {
    const said = (currentTarget as Element).textContent.trim();
    const named = options.find(({ choice }) => saying(choice) === said);
    if (named && named.choice === chosen) return send(named.choice);
    action.error = t('rewritten');
    chosen = null;
    drawn++;
  }

  const send = (choice: Choice) =>
    action.run(async () => {
      if (!self.me || !self.installation) return;
      const { receipt: kept, sent } = await castBallot(live, self.installation.id, motion, choice);
      changing = null;
      receipt = kept;
      // Its end is also read back from the disk, where it arrives after a reload.
      sent.then(
        (ack) => receipt === kept && (receipt = { ...kept, ack }),
        () => {},
      );
    });

  function change() {
    changing = receipt?.command_id ?? '';
    chosen = null;
  }
  /** What the log has, while something else may be chosen. */
  const stands = $derived(changing !== null && motion.my_choice);
  /** Pressed by mistake: the ballot in the log was never touched. */
  const keep = () => (changing = null);
</script>

<Sheet
  label={motion.text}
  firm={action.busy || !(shown || sought || textShown === false)}
  closer={!shown}
  apart
  {above}
  {onclose}
>
  {#if shown}
    <ReceiptView
      receipt={shown}
      missed={motion.state !== 'open' && motion.my_ballot_hash !== shown.hash}
      note={later
        ? t(
            motion.my_by_telephone
              ? 'byTelephone'
              : !later.hash
                ? 'byHand'
                : receipt
                  ? 'replaced'
                  : 'elsewhere',
          )
        : ''}
    />
  {:else if receiptLoaded}
    {#if step === 'choosing'}
      <button class="link" onclick={() => (choosing = false)}>{t('toMatter')}</button>
    {/if}
    <div class={['vote', step, { cramped }]}>
      <div class="line">
        <Chip kind="line">{t('open')}</Chip>
        <TimeLeft {live} {motion} over={t('timeOver')} />
      </div>
      <div>
        <div class="matter" {@attach whole}>
          <h1 class={{ small: motion.draft }} data-focus>{headingOf(live.view, motion)}</h1>
          {#if motion.draft}
            <div class="draft">
              <Lazy
                of={() => import('./BallotText.svelte')}
                given={{ live, motion, above, onchecked: (found: boolean) => (textShown = found) }}
              >
                <p role="status">{t('textComing')}</p>
              </Lazy>
            </div>
          {/if}
          <p class="about">
            <b>{t('need', { needed: motion.needed, base: motion.base })}</b>
            {t('openWhy')}
          </p>
        </div>
        {#if step === 'reading'}<p class="more" aria-hidden="true">{t('more')}</p>{/if}
      </div>
      <ul>
        {#each documents as document (document.id)}
          <li>
            <button class="link" onclick={() => onread(document)}>
              {t('document', { name: document.name, pages: document.pages })}
            </button>
          </li>
        {/each}
      </ul>
    </div>
  {/if}
  {#snippet foot()}
    {#if shown}
      {#if motion.state === 'open' && shown.ack}
        <Button kind="quiet" small wide onclick={change}>{t('change')}</Button>
      {/if}
      <div class="gap"></div>
      <Button kind="primary" wide onclick={onclose}>{t('back')}</Button>
    {:else if receiptLoaded && (textShown || !motion.draft)}
      {#if stands}
        <p class="second">
          {t('stands', { choice: t(stands) })}
          <button class="link" onclick={keep}>{t('keep')}</button>
        </p>
      {/if}
      <div class={['begin', step]}>
        <Button kind="primary" wide onclick={toChoices}>{t('toChoices')}</Button>
      </div>
      <div class={['choice', step]}>
        <!-- Above the choices, which stand on the sheet's foot and so stay where they are. -->
        {#if action.error}<Banner title={action.error} urgent />{/if}
        {#key drawn}
          <div class="options" bind:this={choices} role="radiogroup" aria-label={motion.text}>
            {#each options as option (option.choice)}
              {const on = $derived(chosen === option.choice)}
              <button
                role="radio"
                aria-checked={on}
                class={['option', { on }]}
                onclick={() => {
                  chosen = option.choice;
                  choosing = true;
                }}
              >
                <option.icon size={26} />
                <span>{t(option.choice)}</span>
                {#if on}<span class="now">{t('chosen')}</span>{/if}
              </button>
            {/each}
          </div>
        {/key}
        <div class="send">
          <!-- As high as the longest words make it, whichever it says. -->
          <span aria-hidden="true" data-words={saying('abstain')}></span>
          <!-- Made anew for each choice: words written over would stay what another program made them. -->
          {#key chosen}
            <Button
              kind="primary"
              wide
              busy={action.busy}
              lock={false}
              quietReason
              blocked={chosen ? '' : t('choose')}
              onclick={press}
            >
              {chosen ? saying(chosen) : t('send')}
            </Button>
          {/key}
        </div>
      </div>
    {/if}
  {/snippet}
</Sheet>

<style>
  .vote {
    display: flex;
    flex-direction: column;
    gap: 6px;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  h1 {
    font-size: 1.3125rem;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .small {
    font-size: 1.125rem;
  }
  .about {
    margin-top: 8px;
    font-size: 1rem;
    line-height: 1.3;
    color: var(--ink-2);
  }
  li {
    padding: 10px 0;
  }
  .send {
    display: grid;
  }
  .send > :global(*) {
    grid-area: 1 / 1;
  }
  .send > span::before {
    content: attr(data-words);
    display: block;
    padding: 12px 26px;
    font-size: 1.1875rem;
    font-weight: 600;
    line-height: 1.3;
  }
  .send > span {
    visibility: hidden;
  }
  .link {
    min-height: 48px;
    margin: -10px 0;
    padding: 0;
    border: 0;
    background: none;
    font-weight: 500;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 5px;
  }
  .options {
    display: flex;
    flex-direction: column;
    gap: 6px;
    margin-bottom: 10px;
  }
  .option {
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 52px;
    padding: 4px 14px;
    /* Same width in every state, so that nothing moves under a finger. */
    border: 2px solid var(--ink);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1.1875rem;
    font-weight: 600;
    text-align: left;
    transition: background-color var(--fade);
  }
  .option > :global(svg) {
    stroke-width: 2.4;
  }
  .option span:first-of-type {
    flex: 1;
  }
  .on {
    background: var(--ink);
    color: var(--surface);
  }
  .now {
    font-size: 1rem;
  }
  .gap {
    height: 10px;
  }
  p.second {
    margin: 10px 0 6px;
    font-size: 1.0625rem;
  }
  /* At the edge while the matter goes on below it; at its end it lies under what follows. */
  .more {
    position: sticky;
    bottom: -16px;
    height: 2rem;
    background: var(--paper);
    font-weight: 600;
  }
  .reading ul {
    position: relative;
    min-height: 2rem;
    margin-top: calc(-2rem - 6px);
    background: var(--paper);
  }
  /* A choice below the edge would be chosen less: all three, or none. */
  .begin:not(.reading),
  .choice.reading,
  .choosing ul,
  .choosing .about,
  .choosing .draft,
  .choosing.cramped h1,
  .choosing .line > :global(.chip) {
    display: none;
  }
  /* What is voted, and the time left, stay in sight while one chooses. */
  .choosing h1 {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    font-size: 1.0625rem;
  }
  @media (max-height: 26em) {
    .options {
      flex-flow: wrap;
      gap: 6px;
      margin-bottom: 6px;
    }
    .choice .send > :global(.button) {
      min-height: 48px;
    }
    .options .option {
      flex: 1 0 30%;
      min-height: 48px;
      padding: 4px 12px;
      gap: 10px;
      font-size: 1.0625rem;
    }
  }
  @media (max-height: 26em), (max-width: 379px) {
    .now {
      display: none;
    }
  }
</style>
