<!-- Text with its changes: deletions struck, insertions underlined, both named to screen readers. -->
<script lang="ts">
  import { t } from '$texts/vi/draft-text';
  import type { Run } from './shown';

  let { runs }: { runs: readonly Run[] } = $props();
</script>

<!-- Most screen readers pass over <del> and <ins> in silence. -->
{#snippet said(words: string)}<span class="sr">{` ${words} `}</span>{/snippet}

{#each runs as { kind, text }, at (at)}
  {#if kind === 'deleted'}
    <del>{@render said(t('deleted'))}{text}{@render said(t('deletedEnd'))}</del>
  {:else if kind === 'inserted'}
    <ins>{@render said(t('inserted'))}{text}{@render said(t('insertedEnd'))}</ins>
  {:else}{text}{/if}
{/each}

<style>
  del,
  ins {
    position: relative;
  }
  del {
    color: var(--ink-3);
  }
  ins {
    font-weight: 700;
    text-decoration-thickness: 0.11em;
    text-underline-offset: 0.28em;
    text-decoration-skip-ink: none;
  }
  del + ins {
    margin-left: 0.25em;
  }
  .sr {
    user-select: none;
  }
</style>
