<!-- The page on which a leader of the cell writes the draft resolution before the session. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import { t } from '$texts/vi/draft-before';
  import DraftSheet from './DraftSheet.svelte';

  let { id, item }: { id: string; item?: string } = $props();
  const both = resource(async () => {
    const [session, listed] = await Promise.all([
      get(`/api/sessions/${id}`),
      get(`/api/sessions/${id}/drafts`),
    ]);
    return { session, listed };
  });
  const version = $derived(
    both.value?.listed.drafts.find((one) => !item || one.item_id === item)?.version,
  );
</script>

<svelte:head><title>{t('draft')}</title></svelte:head>

<WorkHeader title={t('draft')} detail={both.value?.session.title ?? ''} back="/phien/{id}">
  {#snippet chips()}
    {#if version}<Chip>{t('version', { version })}</Chip>{/if}
  {/snippet}
</WorkHeader>
<Loaded of={both}>
  {#snippet children({ session, listed })}
    {#if listed.may_edit}
      <DraftSheet
        session={id}
        {item}
        {listed}
        convened={session.stage !== 'draft'}
        onchange={(answer) => (both.value = { session, listed: answer })}
      />
    {:else}
      <main><Banner title={t('closed')} /></main>
    {/if}
  {/snippet}
</Loaded>
