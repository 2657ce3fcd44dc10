<!-- Adds the demo's subtitles and, for an English visitor, its glosses to a session's screens. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { showGlosses } from './glosses';
  import { linesOf, script } from './script';
  import Subtitles from './Subtitles.svelte';
  import { language } from './tour';

  const POLL_MS = 400;

  /** With `live`, lines may still be spoken in the session. */
  let { sessionId, live }: { sessionId: string; live: boolean } = $props();

  script.follow().poll(() => live && POLL_MS);
  const lines = $derived(linesOf(sessionId));
  const hasGlosses = $derived(language === 'en' && !!script.value);

  $effect(() => {
    if (hasGlosses) return untrack(() => showGlosses(document.body, script.value?.glosses ?? {}));
  });
</script>

{#if live || lines.length}<Subtitles {sessionId} {lines} />{/if}

<style>
  :global([data-gloss]) {
    flex-wrap: wrap;
  }
  :global([data-gloss]::after) {
    content: 'EN · ' attr(data-gloss);
    display: block;
    flex-basis: 100%;
    color: var(--gold-ink);
    font:
      400 0.9375rem / 1.35 'Be Vietnam Pro',
      system-ui,
      sans-serif;
    text-indent: 0;
  }
  :global(.on-stage [data-gloss]::after) {
    color: var(--gold);
  }
  /* A button follows a draft's line, and stays beside its gloss. */
  :global([data-part] .words[data-gloss]::after) {
    content: '\A EN · ' attr(data-gloss);
    display: inline;
    white-space: pre-line;
  }
  /* A document is black on white in both themes. */
  :global(article.paper:not(.reflow) [data-gloss]::after) {
    color: inherit;
    font-style: italic;
  }
  :global(article.paper .body [data-gloss]::after) {
    text-align: left;
  }
  /* The ballot shortens its heading to two lines, which would cut off the gloss. */
  :global(#app .vote.choosing:not(.cramped) h1[data-gloss]) {
    display: block;
  }
  /* These have no room for another line. */
  :global(.console > header [data-gloss]::after),
  :global(.player .item [data-gloss]::after) {
    display: inline;
    flex-basis: auto;
    margin-left: 8px;
  }
</style>
