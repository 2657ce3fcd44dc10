<!-- On the preparation page: the session's draft resolutions, and the way to write one. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionDetail } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { t } from '$texts/vi/draft-before';
  import { earlierTitle } from './month-marks';

  let { session }: { session: SessionDetail } = $props();
  // Read again with each new `session`: the agenda may have changed, or comments have come.
  const listed = resource(() => get(`/api/sessions/${session.id}/drafts`));
  const drafts = $derived(listed.value?.drafts.filter((one) => one.text) ?? []);
  const editable = $derived(!!listed.value?.may_edit);
  const free = $derived(
    session.items.filter((one) => editable && listed.value?.free_items.includes(one.id)),
  );
  /** Saving then adds the item to the agenda. */
  const noItem = $derived(editable && session.stage === 'draft' && !drafts.length && !free.length);
  const write = $derived(`/phien/${session.id}/chuan-bi/nghi-quyet`);
  const unsent = $derived(session.stage === 'draft' && drafts.length ? session.id : '');
  const offered = resource(() => (unsent ? get(`/api/sessions/${unsent}/draft-sources`) : null));
  const earlier = $derived(
    offered.value?.sources.filter((one) => one.held_at).map((one) => one.text.title) ?? [],
  );
</script>

{#if drafts.length || free.length || noItem || listed.error}
  <h2>{t('draft')}</h2>
  <ErrorText text={listed.error} />
  <Card>
    <div class="stack">
      {#each drafts as { item_id, item_number, version, text, comments } (item_id)}
        {const facts = $derived([
          t('item', { number: item_number }),
          version && t('version', { version }),
          comments.length && t('comments', { n: comments.length }),
        ])}
        {const was = $derived(unsent && earlierTitle(text?.title ?? '', earlier))}
        <div>
          <b>{text?.title}</b>
          {#if was}<p><mark>{t('card.month', { was })}</mark></p>{/if}
          <p class="meta">{facts.filter(Boolean).join(' · ')}</p>
        </div>
        <Button small href="{editable ? write : `/phien/${session.id}/du-thao`}/{item_id}">
          {t(editable ? 'card.edit' : 'card.read')}
        </Button>
      {:else}
        <p class="second">{t(session.kind === 'group' ? 'card.why.group' : 'card.why')}</p>
      {/each}
      {#each free as { id, number } (id)}
        <Button small href="{write}/{id}">
          {t(drafts.length + free.length > 1 ? 'card.writeFor' : 'card.write', { number })}
        </Button>
      {/each}
      {#if noItem}<Button small href={write}>{t('card.write')}</Button>{/if}
    </div>
  </Card>
{/if}

<style>
  mark {
    background: var(--warn-tint);
    color: inherit;
  }
  .stack {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 10px;
    overflow-wrap: anywhere;
  }
</style>
