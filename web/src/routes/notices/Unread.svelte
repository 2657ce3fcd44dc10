<!-- The unread notices on a home page; nothing if there are none. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import NoticeRows from './NoticeRows.svelte';

  const unread = resource(() => get('/api/me/notices')).poll(60_000);
  const notices = $derived(unread.value?.notices ?? []);
</script>

{#if unread.outage}<ErrorText text={unread.outage} />{/if}
{#if notices.length}<NoticeRows notices={notices.slice(0, 3)} onseen={unread.reload} />{/if}
