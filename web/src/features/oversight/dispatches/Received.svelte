<!-- The dispatches that a cell has received; its leaders answer findings here. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { DispatchShown } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import Loaded from '$lib/ui/Loaded.svelte';
  import ThreadList from './ThreadList.svelte';
  import Write from './Write.svelte';

  let { cell }: { cell: string } = $props();
  const t = texts(dispatches);
  const came = resource(() => get(`/api/cells/${cell}/dispatches`));
  let write: Write;

  const onanswer = ({ id, text: about }: DispatchShown) =>
    write.open({
      draft: id,
      title: t('answer'),
      about,
      send: async (text) =>
        (came.value = await post(`/api/cells/${cell}/dispatches/${id}/answer`, { text })),
    });
</script>

<h2>{t('above')}</h2>
<Loaded of={came}>
  {#snippet children({ threads })}
    {#if threads.length}<ThreadList {threads} {onanswer} />
    {:else}<p class="second">{t('above.none')}</p>{/if}
  {/snippet}
</Loaded>
<Write bind:this={write} />
