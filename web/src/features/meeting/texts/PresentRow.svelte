<!-- An item's prepared text in the notes: who presented it, and the press that enters it. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/item-text';
  import type { ConsoleController } from '$features/session/console/controller.svelte';

  let { controller, item }: { controller: ConsoleController; item: string } = $props();
  const agendaItem = $derived(controller.item(item));
  const label = $derived(agendaItem?.item.label ?? '');
  const people = $derived([...controller.view.people, ...(controller.view.guest_people ?? [])]);
  const presenter = $derived(agendaItem?.text?.presenter);
  /** The minute-taker's choice replaces the server's until the item or the presenter changes. */
  let choice = $derived({ item, person: presenter });
</script>

{#if agendaItem?.text && agendaItem.started_at && controller.may('present-text')}
  <div class="presentation">
    <div class="who">
      {#if agendaItem.text.presented}
        <b>{controller.name(presenter)}</b>
      {:else}
        <select
          aria-label={t('who', { label })}
          bind:value={() => choice.person, (person) => (choice = { item, person })}
        >
          {#each people as { id, name } (id)}<option value={id}>{name}</option>{/each}
        </select>
      {/if}
      <span class="meta">{t('prepared', { label })}</span>
    </div>
    {#if agendaItem.text.presented}
      <b class="entered" role="status" data-focus><Check size={18} />{t('presented')}</b>
      <Button small kind="quiet" onclick={() => controller.do('strike-presentation', { item })}>
        {t('strike')}
      </Button>
    {:else}
      <Button small onclick={() => controller.do('present-text', choice)}>{t('present')}</Button>
    {/if}
  </div>
{/if}

<style>
  .presentation {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .who {
    flex: 1 1 8rem;
    min-width: 0;
    display: flex;
    flex-direction: column;
  }
  select {
    width: 100%;
    min-height: 44px;
    padding: 0 8px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
    font-weight: 600;
    text-overflow: ellipsis;
  }
  .entered {
    display: flex;
    align-items: center;
    gap: 4px;
    color: var(--ok);
  }
</style>
