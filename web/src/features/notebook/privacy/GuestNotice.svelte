<!-- The privacy notice above a guest's way in. A guest has no other page to read it on. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NoticeCard from './NoticeCard.svelte';

  let { key }: { key: string } = $props();
  const send = (shown: string) => post('/api/guest/privacy', { key, shown });
  const notice = resource(() => send(''));
</script>

<ErrorText text={notice.outage} />
{#if notice.value}<NoticeCard notice={notice.value} joining onshown={send} />{/if}
