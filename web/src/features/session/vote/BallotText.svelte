<!-- On the ballot: what was changed in the draft that is voted on, and the way to its whole text. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import type { Motion } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { draftOf, runsOf, showsVotedText } from '../protocol/draft';
  import type { LiveSession } from '../protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import { t } from '$texts/vi/draft-text';
  import { vote } from '$texts/vi/vote';
  import AmendmentWords from '../draft/AmendmentWords.svelte';
  import DraftTable from '../draft/DraftTable.svelte';
  import DraftText from '../draft/DraftText.svelte';
  import { changed, placesOf } from '../draft/shown';
  import TaskWords from '../draft/TaskWords.svelte';
  import { inTreeOrder } from '../draft/tree';
  import { isUnread } from '../draft/unread';
  import Warnings from '../draft/Warnings.svelte';
  import Words from '../draft/Words.svelte';

  interface Props {
    live: LiveSession;
    motion: Motion;
    above: Snippet;
    /** Whether the text on the screen is the one that is voted on. */
    onchecked: (matches: boolean) => void;
  }
  let { live, motion, above, onchecked }: Props = $props();
  const v = texts(vote);
  const draft = $derived(draftOf(live.view, motion.item_id));
  const whole = $derived(!motion.draft?.amendment && !motion.draft?.part);
  const amendment = $derived(draft?.amendments.find((one) => one.id === motion.draft?.amendment));
  let matches = $state<boolean | null>(null);
  let reading = $state(false);

  $effect(() => {
    let current = true;
    void showsVotedText(live.view!, motion).then((found) => {
      if (!current) return;
      matches = found;
      onchecked(found);
    });
    return () => (current = false);
  });
</script>

{#if matches === false}
  <Banner title={v('otherText')} urgent />
{:else if matches && draft}
  {const places = $derived(placesOf(draft))}
  {const parts = $derived(inTreeOrder(draft.parts).filter(changed))}
  {const tasks = $derived(
    draft.tasks.filter((task) => changed(task) && !parts.some(({ id }) => id === task.part)),
  )}
  <div class="card">
    <Warnings sentences={draft.vote_warnings} />
    {#if amendment}
      {#if amendment.action !== 'delete'}<AmendmentWords {amendment} />{/if}
    {:else if whole}
      {#each [...draft.parts, ...draft.tasks].filter((row) => places.has(row.id) && isUnread(row)) as { id } (id)}
        <Warnings sentences={[`${places.get(id)}: ${t('unread')}`]} />
      {/each}
      {#if draft.title_runs.length}<p><Words runs={draft.title_runs} /></p>{/if}
      {#each parts as part (part.id)}
        {const parent = $derived(draft.parts.find(({ id }) => id === part.parent))}
        <p>
          <span class="meta">{places.get(part.id) ?? t('struck')}:</span>
          <!-- A sub-item reads the same under "may" and under "must not". -->
          {#if parent?.text.endsWith(':') && parent.change !== 'deleted'}{parent.text} …{/if}
          {#if !part.rows}<Words runs={runsOf(part)} />{/if}
          {#if part.moved}<span class="meta">{t('moved')}</span>{/if}
        </p>
        {#if part.rows}<DraftTable rows={part.rows} old={part.old_rows} change={part.change} />{/if}
        <!-- Voters also see a task that stayed as it was while its point changed. -->
        {#each draft.tasks.filter((task) => task.part === part.id) as task (task.id)}
          <div><TaskWords {task} underPart /></div>
        {/each}
      {/each}
      {#each tasks as task (task.id)}<div><TaskWords {task} /></div>{/each}
      {#if !parts.length && !tasks.length && !draft.title_runs.length}
        <p class="meta">{t(draft.version > 1 ? 'unchanged' : 'first', draft)}</p>
      {/if}
    {:else}
      <p class="meta">{t('pointStruck')}</p>
    {/if}
    <button onclick={() => (reading = true)}>
      {t('readAll', draft)}<ChevronRight size={22} />
    </button>
  </div>
  {#if reading}
    <Sheet label={t('version', draft)} title apart {above} onclose={() => (reading = false)}>
      <div class="size"><TextSize /></div>
      <DraftText
        title={draft.title}
        titleRuns={draft.title_runs}
        parts={draft.parts}
        tasks={draft.tasks}
      />
      <Technical><p>{t('checked', draft)}</p></Technical>
      {#snippet foot()}
        <Button kind="primary" wide onclick={() => (reading = false)}>{t('toBallot')}</Button>
      {/snippet}
    </Sheet>
  {/if}
{/if}

<style>
  .card {
    display: flex;
    flex-direction: column;
    gap: 6px;
    margin-top: 8px;
    padding: 8px 14px 0;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--surface);
    line-height: 1.42;
    overflow-wrap: anywhere;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: 46px;
    padding: 0;
    border: 0;
    border-top: 1px solid var(--line);
    background: none;
    font-size: 1.0625rem;
    font-weight: 600;
    text-align: left;
  }
  .size {
    text-align: right;
  }
</style>
