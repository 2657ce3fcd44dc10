<!-- On a console: the sentence on dues to read out, until it is in the minutes. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/dues';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { isSecret } from '$features/session/types';

  let { controller }: { controller: ConsoleController } = $props();
  const view = $derived(controller.view);
  const id = $derived(view.id);
  /** Under the item that names dues; without one, at the opening. */
  const item = $derived(
    view.items.find(
      ({ item }) => item.title.toLowerCase().includes('đảng phí') && !isSecret(view, item.id),
    )?.item.id,
  );
  const due = $derived(
    (item ? view.current_item === item : view.stage === 'agenda') &&
      controller.may('note') &&
      !view.notes.some(({ kind }) => kind === 'information'),
  );
  const reading = resource(() => (due ? get(`/api/sessions/${id}/dues`) : null));
  reading.poll(() => due && 15_000);
  const text = $derived(reading.value?.sentence);
</script>

{#if due && text}
  <div>
    <p>{t('read')} <b>{text}</b></p>
    <Button
      small
      onclick={() => controller.send('note', { item: item ?? null, text, kind: 'information' })}
    >
      {t('note')}
    </Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 6px var(--side);
    background: var(--sunken);
  }
  p {
    flex: 1 1 16rem;
    font-size: 1.0625rem;
  }
</style>
