<!-- The session's documents, items' texts and draft resolutions, read inside the room. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import type { Document, SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { member } from '$texts/vi/member';
  import { roomStage } from '$texts/vi/room-stage';
  import { ui } from '$texts/vi/ui';
  import DocumentRow from '$features/documents/papers/DocumentRow.svelte';
  import OwnReader from '$features/documents/papers/OwnReader.svelte';

  interface Props {
    view: SessionView;
    above: Snippet;
    onclose: () => void;
    /** Opened at this document, from the vote sheet. */
    first?: Document | null;
  }
  let { view, above, onclose, first = null }: Props = $props();
  const t = texts(roomStage);
  const m = texts(member);
  const u = texts(ui);
  // svelte-ignore state_referenced_locally
  let open = $state.raw<Document | null>(first);
  /** What was read just now, before the view tells it. */
  let read = $state<Record<string, number>>({});
  let draftId = $state('');
  const drafts = $derived(view.drafts ?? []);
  const draft = $derived(drafts.find(({ id }) => id === draftId));
  let textId = $state('');
  const withText = $derived(view.items.filter(({ text }) => text).map(({ item }) => item));
</script>

<Sheet label={open?.name ?? t('documents')} title filled={!!open} {above} {onclose}>
  {#if open}
    {const shown = $derived(open)}
    {#key shown.id}
      <OwnReader
        session={view.id}
        document={shown}
        under={2}
        onread={(page) => (read[shown.id] = page)}
      >
        {#snippet lead()}
          {#if !first}<ToolButton onclick={() => (open = null)}>{u('back')}</ToolButton>{/if}
        {/snippet}
      </OwnReader>
    {/key}
  {:else if draft}
    {const { title, title_runs: titleRuns, parts, tasks } = $derived(draft)}
    <ToolButton onclick={() => (draftId = '')}>{u('back')}</ToolButton>
    <Lazy
      of={() => import('$features/session/draft/DraftText.svelte')}
      given={{ title, titleRuns, parts, tasks }}
    />
  {:else if textId}
    <ToolButton onclick={() => (textId = '')}>{u('back')}</ToolButton>
    <Lazy
      of={() => import('../texts/LoadedItemText.svelte')}
      given={{ session: view.id, item: textId }}
    />
  {:else if view.documents.length || drafts.length || withText.length}
    {#each withText as { id, label, title } (id)}
      <div class="draft">
        <Button kind="quiet" small wide onclick={() => (textId = id)}>
          {m('item', { number: label, title })}
        </Button>
      </div>
    {/each}
    {#each drafts as one (one.id)}
      <div class="draft">
        <Button kind="quiet" small wide onclick={() => (draftId = one.id)}>
          {t(one.state === 'adopted' ? 'adopted' : 'draft', { title: one.title })}
        </Button>
      </div>
    {/each}
    <div class="rows" hidden={!view.documents.length}>
      {#each view.documents as document (document.id)}
        <DocumentRow
          document={{
            ...document,
            my_last_page: Math.max(document.my_last_page, read[document.id] ?? 0),
          }}
          onclick={() => (open = document)}
        />
      {/each}
    </div>
  {:else}
    <p class="second">{m('noDocuments')}</p>
  {/if}
</Sheet>

<style>
  .draft {
    margin-bottom: 10px;
  }
  .rows {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow: hidden;
  }
</style>
