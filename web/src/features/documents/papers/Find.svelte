<!-- The row in which a paper is searched. -->
<script lang="ts">
  import { tick } from 'svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/reader';
  import { countFound } from './outline';
  import type { TextBlock } from './paper';

  interface Props {
    blocks: TextBlock[];
    query: string;
    /** With the number of the place, from 0, once the text shows its marks. */
    onfound: (nth: number) => void;
  }
  let { blocks, query = $bindable(), onfound }: Props = $props();
  const count = $derived(countFound(blocks, query));
  let at = $state(0);

  async function go(to: number) {
    at = to % (count || 1);
    await tick();
    if (count) onfound(at);
  }
</script>

<div role="search">
  <input
    type="search"
    aria-label={t('searchLabel')}
    autocomplete="off"
    bind:value={
      () => query,
      (typed) => {
        query = typed;
        void go(0);
      }
    }
    onkeydown={(event) => event.key === 'Enter' && go(at + 1)}
    {@attach (input) => input.focus()}
  />
  <span role="status">
    {#if count}{t('found', { n: at + 1, count })}
    {:else if query.trim().length > 1}{t('notFound')}{/if}
  </span>
  {#if count > 1}<ToolButton onclick={() => go(at + 1)}>{t('nextFound')}</ToolButton>{/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 4px 12px;
    border-bottom: 1px solid var(--line);
  }
  input {
    flex: 1 1 8rem;
    min-width: 0;
    min-height: 48px;
    padding: 6px 12px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
    color: inherit;
    font: inherit;
    outline-offset: -2px;
  }
</style>
