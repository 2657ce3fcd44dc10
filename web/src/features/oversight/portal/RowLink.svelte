<!-- Makes a row or card one target. A running or late session has no dossier, and opens a dialog. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { router } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/officer';
  import CallCell from './CallCell.svelte';
  import RemindCell from './RemindCell.svelte';
  import { reasonText, statusText } from './row-texts';
  import { isRestricted, rowPage, type Row } from './rows';
  import Running from './Running.svelte';
  import Visit from './Visit.svelte';

  let { row, children }: { row: Row; children: Snippet } = $props();
  const href = $derived(rowPage(row) === router.path ? undefined : rowPage(row));
  let open = $state(false);
</script>

{#if row.tile && !isRestricted(row.tile) && ['in_session', 'late'].includes(row.status)}
  {const tile = $derived(row.tile)}
  <button class="target" aria-haspopup="dialog" onclick={() => (open = true)}>
    {@render children()}
  </button>
  {#if open}
    <Dialog title={row.name} onclose={() => (open = false)}>
      {#if row.status === 'late'}
        <p>{reasonText(row)}. {statusText(row)}.</p>
        <RemindCell {tile} /><CallCell {tile} />
      {:else}
        <Running {tile} /><Visit {tile} />
      {/if}
      {#snippet foot()}
        {#if href}<Button {href}>{t('open.cell')}</Button>{/if}
        <Button onclick={() => (open = false)}>{t('close')}</Button>
      {/snippet}
    </Dialog>
  {/if}
{:else if href}
  <a class="target" {href}>{@render children()}</a>
{:else}
  <div>{@render children()}</div>
{/if}

<style>
  .target {
    display: block;
    width: 100%;
    padding: 0;
    border: 0;
    background: none;
    text-align: left;
    text-decoration: none;
    outline-offset: -3px;
  }
  .target:hover {
    background: var(--sunken);
  }
</style>
