<!-- The announced result on the stage: the outcome, what was voted on, then four counts. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t as p } from '$texts/vi/paper';
  import { t } from '$texts/vi/result';
  import { vote } from '$texts/vi/vote';
  import Figures from '$features/secret_ballots/paper/Figures.svelte';
  import { outcomeOf } from './outcome';
  import Verdict from './Verdict.svelte';

  let { live, passive = false }: { live: LiveSession; passive?: boolean } = $props();
  const v = texts(vote);
  const motion = $derived(live.view?.motion);
</script>

{#snippet count(words: string, n: number | null)}
  <div>
    <dt>{words}</dt>
    <dd>{n}</dd>
  </div>
{/snippet}

{#if live.view && motion?.state === 'announced'}
  <!-- A scrolling region must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section class={{ passive }} tabindex="0" aria-label={t('title')}>
    <div class={['result', { rows: motion.paper?.names.length }]}>
      <h2><Verdict outcome={outcomeOf(motion, live.view.people)} /></h2>
      <p class={['matter', { last: motion.draft && motion.text.includes('\n') }]}>{motion.text}</p>
      {#if motion.paper?.sheet}
        <Figures {live} paper={motion.paper} sheet={motion.paper.sheet} />
        <p class="second">
          {p('needs', { needed: motion.needed, base: motion.base })}
          {motion.paper.effect}
        </p>
      {:else}
        {const barred = $derived(motion.barred_callers)}
        <dl>
          {@render count(v('approve'), motion.approve)}
          {@render count(v('disapprove'), motion.disapprove)}
          {@render count(v('abstain'), motion.abstain)}
          {@render count(t('notVoted'), motion.not_voted)}
        </dl>
        <p class="second">
          {t('needed', { needed: motion.needed, base: motion.base })}
          {motion.hindered > barred ? t('hindered', { n: motion.hindered - barred }) : ''}
          {barred ? t('barred', { n: barred }) : ''}
          {#if !passive && motion.my_choice}{t('mine', { choice: v(motion.my_choice) })}{/if}
        </p>
      {/if}
      {#if !passive}
        <Technical>
          <p>{motion.rule}</p>
          {#if motion.my_ballot_seq}<p>{t('myLine', { seq: motion.my_ballot_seq })}</p>{/if}
          <p>{t('motionHash', { hash: motion.hash })}</p>
        </Technical>
      {/if}
    </div>
  </section>
{/if}

<style>
  section {
    flex: 1;
    display: flex;
    width: 100%;
    height: 100%;
    min-height: 0;
    padding: 14px 16px;
    overflow-y: auto;
    border-radius: var(--r-tile);
    background: var(--surface);
    color: var(--ink);
    font-size: 1.0625rem;
  }
  section :global(:focus-visible) {
    outline-color: var(--ink);
  }
  .result {
    display: flex;
    flex-direction: column;
    gap: 0.55em;
    width: 100%;
    max-width: 40em;
    margin: auto;
  }
  h2 {
    font-size: 1.7em;
  }
  .matter {
    font-size: 1.1em;
    line-height: 1.35;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  /* A long quotation would push the counts off the screen. */
  .last {
    order: 1;
  }
  /* Two by two, or four in a row: never three and one. */
  dl {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0.4em;
  }
  dl div {
    display: flex;
    flex-direction: column-reverse;
    justify-content: flex-end;
    padding: 0.3em 0.5em;
    border-radius: var(--r-small);
    background: var(--sunken);
  }
  dt {
    font-size: 0.94em;
    line-height: 1.3;
    color: var(--ink-2);
  }
  dd {
    font-size: 1.6em;
    font-weight: 700;
    line-height: 1.2;
  }
  @media (min-width: 62em) {
    section {
      padding: 24px 32px;
      font-size: 1.25rem;
    }
    .passive {
      font-size: 2vw;
    }
    h2,
    dd {
      font-size: 2.4em;
    }
    dl {
      grid-template-columns: repeat(4, 1fr);
    }
    /* Nobody scrolls a display on the wall, so a list of names takes little height. */
    .passive .rows {
      gap: 0.35em;
      font-size: 0.75em;
    }
    .passive .rows h2 {
      font-size: 1.5em;
    }
    .passive .rows :global(li) {
      display: flex;
      flex-wrap: wrap;
      gap: 0 1.5em;
      padding: 0.15em 0;
    }
    .passive .rows :global(.who) {
      flex: 1 1 auto;
    }
  }
</style>
