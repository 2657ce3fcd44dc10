<!-- What somebody else saved while this form was open: conflicts to settle, and what was merged. -->
<script lang="ts">
  import type { Edit } from '$lib/state/edit.svelte';
  import { t } from '$texts/vi/edit';
  import Button from './Button.svelte';

  let { edit }: { edit: Pick<Edit<unknown, object>, 'others' | 'takeTheirs'> } = $props();
  const conflicts = $derived(edit.others.filter((one) => one.conflict));
  const merged = $derived(edit.others.filter((one) => !one.conflict));
  const reveal = (box: HTMLElement) => box.scrollIntoView({ block: 'center' });
</script>

{#snippet list(title: string, changes: typeof merged)}
  <b>{title}</b>
  <ul>
    {#each changes as { text }, at (at)}<li>{text}</li>{/each}
  </ul>
{/snippet}

{#if merged.length}
  <div role="status">{@render list(t('merged'), merged)}</div>
{/if}
{#if conflicts.length}
  <div class="conflict" role="alert" {@attach reveal}>
    {@render list(t('conflict'), conflicts)}
    <p>{t('keepMine')}</p>
    <Button small onclick={() => edit.takeTheirs()}>{t('takeTheirs')}</Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 8px;
    padding: 14px 18px;
    border-radius: var(--r-card);
    background: var(--sunken);
  }
  .conflict {
    background: var(--warn-tint);
  }
  li {
    overflow-wrap: anywhere;
    white-space: pre-line;
  }
</style>
