<!-- The session's documents, read inside the room. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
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
</script>

<Sheet label={open?.name ?? t('documents')} title filled={!!open} {above} {onclose}>
  {#if open}
    {@const shown = open}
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
  {:else if view.documents.length}
    <div class="rows">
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
  .rows {
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow: hidden;
  }
</style>
