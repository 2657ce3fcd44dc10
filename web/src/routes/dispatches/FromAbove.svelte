<!-- What the upper committee has sent to this cell; its leaders answer findings here. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { DispatchShown, Threads } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { dispatches } from '$texts/vi/dispatches';
  import { Loading } from '../admin/loading.svelte';
  import Part from '../admin/Part.svelte';
  import ThreadList from './ThreadList.svelte';
  import Write from './Write.svelte';

  let { cell }: { cell: string } = $props();
  const t = texts(dispatches);
  const came = $derived(new Loading<Threads>(`/api/cells/${cell}/dispatches`));
  let write: Write;

  const onanswer = ({ id, text: about }: DispatchShown) =>
    write.open({
      draft: id,
      title: t('answer'),
      about,
      send: async (text) => (came.value = await post(`${came.path}/${id}/answer`, { text })),
    });
</script>

<h2>{t('above')}</h2>
<Part of={came}>
  {#snippet children({ threads })}
    {#if threads.length}<ThreadList {threads} {onanswer} />
    {:else}<p class="second">{t('above.none')}</p>{/if}
  {/snippet}
</Part>
<Write bind:this={write} />
