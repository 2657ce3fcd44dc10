<!-- A draft resolution to read, in large type, with its insertions and deletions. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { runsOf } from '../protocol/draft';
  import { textSize } from '$lib/browser/text-size.svelte';
  import { t } from '$texts/vi/draft-text';
  import DraftTable from './DraftTable.svelte';
  import { changed, replaced, type Run, type ShownPart, type ShownTask } from './shown';
  import TaskWords from './TaskWords.svelte';
  import { indents, inTreeOrder, isFootnote } from './tree';
  import { isUnread } from './unread';
  import Warnings from './Warnings.svelte';
  import Words from './Words.svelte';

  interface Props {
    title?: string;
    titleRuns?: readonly Run[];
    parts: readonly ShownPart[];
    tasks?: readonly ShownTask[];
    /** Beside the title, such as the version's number. */
    badge?: Snippet;
    /** Between the title and the first part. */
    first?: Snippet;
    /** Under a part or task, by its id: who changed it, comments, buttons. */
    beside?: Snippet<[string]>;
    /** At the end of a part's words: a button, which a tap on the words presses too. */
    handle?: Snippet<[ShownPart]>;
  }
  let { title = '', titleRuns, parts, tasks = [], badge, first, beside, handle }: Props = $props();
  /** A deleted part must not come between a new sub-item and its parent. */
  const ordered = $derived(inTreeOrder(parts));
  const indent = $derived(indents(ordered));
  const listed = $derived(tasks.filter((task) => !parts.some(({ id }) => id === task.part)));

  function tapped({ target, currentTarget }: MouseEvent) {
    const button = (currentTarget as Element).querySelector('button');
    if (!button?.contains(target as Node) && getSelection()?.isCollapsed) button?.click();
  }
</script>

<article style:--size={textSize.rem}>
  {#if title}
    <header>
      <h2><Words runs={runsOf({ text: title, runs: titleRuns })} /></h2>
      {@render badge?.()}
    </header>
  {/if}
  {@render first?.()}
  {#each ordered as part (part.id)}
    <div
      class={['part', { changed: changed(part) }]}
      data-part={part.id}
      style:--indent={indent.get(part.id)}
    >
      <!-- The keyboard has the button itself. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
      <div class={['line', { footnote: isFootnote(part) }]} onclick={tapped}>
        {#snippet words()}
          {#if part.old_label}<Words runs={replaced(part.old_label, part.label ?? '')} />
          {:else if part.label}<b>{part.label}</b>{/if}
          <Words runs={runsOf(part)} />
        {/snippet}
        {#if part.rows}<DraftTable rows={part.rows} old={part.old_rows} change={part.change} />
        {:else if part.kind === 'section'}<h3 class="words">{@render words()}</h3>
        {:else}<p class="words">{@render words()}</p>{/if}
        {@render handle?.(part)}
      </div>
      {#if isUnread(part) && part.change !== 'deleted'}<Warnings sentences={[t('unread')]} />{/if}
      {#if part.moved}<p class="meta">{t('moved')}</p>{/if}
      {#each tasks.filter((task) => task.part === part.id) as task (task.id)}
        <div data-part={task.id}>
          <TaskWords {task} underPart />
          {@render beside?.(task.id)}
        </div>
      {/each}
      {@render beside?.(part.id)}
    </div>
  {/each}
  {#if listed.length}
    <h3 class="part">{t('tasks')}</h3>
    {#each listed as task (task.id)}
      <div class={['part', { changed: changed(task) }]} data-part={task.id}>
        <TaskWords {task} />
        {@render beside?.(task.id)}
      </div>
    {/each}
  {/if}
</article>

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: 4px;
    font-size: var(--size);
    line-height: 1.45;
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 16px;
    padding: 0 10px 4px;
  }
  h2 {
    font-size: 1.2em;
    font-weight: 700;
  }
  h3 {
    font-size: 1em;
    font-weight: 700;
  }
  .footnote {
    font-size: max(1rem, 0.85em);
  }
  .part {
    margin-left: calc(var(--indent, 0) * 0.9em);
    padding: 6px 10px;
    border-radius: var(--r-control);
  }
  .changed {
    background: var(--sunken);
  }
  .words {
    display: inline;
    white-space: pre-line;
  }
  b {
    font-weight: 700;
  }
  /* Room for larger type. */
  @media (min-width: 62em) {
    article {
      font-size: calc(1.15 * var(--size));
    }
  }
</style>
