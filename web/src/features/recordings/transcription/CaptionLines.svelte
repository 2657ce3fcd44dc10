<!-- The last three lines of the captions. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import { feed } from './feed.svelte';

  const t = texts(captions);
  const lines = $derived(feed.lines.slice(-4));
</script>

<div>
  {#each lines as line, n (line.id)}
    <p>
      {#if line.name !== lines[n - 1]?.name}<b>{line.name}:</b>{/if}
      {line.text}
    </p>
  {/each}
  {#if feed.trouble}
    <p role="status"><b>{t(feed.trouble)}</b></p>
  {:else if !lines.length}
    <p class="quiet">{t('quiet')}</p>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-direction: column;
    justify-content: flex-end;
    height: calc(3em * var(--leading));
    overflow: hidden;
    line-height: var(--leading);
    color: var(--on-stage);
  }
  p {
    /* Prettier ways of breaking lines move words that were read already. */
    text-wrap: wrap;
  }
  b {
    color: var(--gold);
  }
  .quiet {
    color: var(--on-stage-2);
  }
</style>
