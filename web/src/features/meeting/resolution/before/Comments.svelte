<!-- Members' comments on a draft resolution, each with the words it was about if they changed. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { t } from '$texts/vi/draft-before';
  import type { DraftComment } from './drafts';

  interface Props {
    comments: readonly DraftComment[];
    /** Under the reader's own comment. */
    own?: Snippet<[DraftComment]>;
    /** Under every comment. */
    tools?: Snippet<[DraftComment]>;
  }
  let { comments, own, tools }: Props = $props();
</script>

{#each comments as one, at (at)}
  <div class="comment">
    <b>{one.mine ? t('comment.mine') : t('comment.by', { name: one.name })}</b>
    <p class="words">{one.text}</p>
    {#if one.since !== 'same' && one.quote}
      <p class="second">{t(`comment.${one.since}`, { quote: one.quote })}</p>
    {/if}
    {#if one.mine}{@render own?.(one)}{/if}
    {@render tools?.(one)}
  </div>
{/each}

<style>
  .comment {
    margin: 10px 0 8px;
    padding: 8px 12px;
    border-left: 4px solid var(--gold);
    background: var(--sunken);
    font-size: 1.0625rem;
    font-weight: 400;
    overflow-wrap: anywhere;
  }
  .words {
    white-space: pre-line;
  }
</style>
