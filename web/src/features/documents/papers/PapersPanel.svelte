<!-- The session's papers: each can be read alone, and the chair can show it to everybody. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { Action } from '$lib/state/action.svelte';
  import type { Document } from '$lib/api/types';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/reader';
  import DocumentRow from './DocumentRow.svelte';
  import OwnReader from './OwnReader.svelte';

  let { live, onshown }: { live: LiveSession; onshown?: () => void } = $props();
  const view = $derived(live.view!);
  const action = new Action();
  let openId = $state('');
  const open = $derived(view.documents.find((one) => one.id === openId));
  const ofItem = (one: Document) => Number(!!one.item_id && one.item_id === view.current_item);
  const documents = $derived(view.documents.toSorted((a, b) => ofItem(b) - ofItem(a)));

  async function show(document: string) {
    if (await action.run(() => live.give('show-paper', { document, page: 1, block: 0 })))
      onshown?.();
  }
</script>

{#if open}
  <div class="open">
    {#key open.id}
      <OwnReader session={view.id} document={open} under={2}>
        {#snippet lead()}
          <ToolButton onclick={() => (openId = '')}>
            <ChevronLeft size={20} />{t('papers')}
          </ToolButton>
        {/snippet}
      </OwnReader>
    {/key}
  </div>
{:else}
  <ErrorText text={action.error} />
  {#each documents as document (document.id)}
    <div class="paper">
      <DocumentRow {document} onclick={() => (openId = document.id)} />
      {#if view.shown?.document === document.id && live.may('put-paper-away')}
        <p>
          <Button small onclick={() => action.run(() => live.give('put-paper-away'))}>
            {t('putAway')}<span class="sr"> {document.name}</span>
          </Button>
        </p>
      {:else if live.may('show-paper')}
        <p>
          <Button small onclick={() => show(document.id)}>
            {t('show')}<span class="sr"> {document.name}</span>
          </Button>
        </p>
      {/if}
    </div>
  {:else}
    <p class="second">{t('none')}</p>
  {/each}
{/if}

<style>
  .open {
    flex: 1;
    height: 100%;
    min-height: 20rem;
  }
  .paper {
    border-bottom: 1px solid var(--line);
  }
  .second {
    padding: 16px 20px;
  }
  .paper p {
    padding: 0 18px 14px;
  }
</style>
