<!-- The unread notices on a home page; nothing if there are none. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { notices as words } from '$texts/vi/notices';
  import { newestFirst } from '$features/accounts/notices/groups';
  import NoticeRows from '$features/accounts/notices/NoticeRows.svelte';

  let { oncount }: { oncount?: (unread: number) => void } = $props();
  const SHOWN = 3;
  const unread = resource(() => get('/api/me/notices')).poll(60_000);
  const groups = $derived(newestFirst(unread.value?.notices));
  const hidden = $derived(groups.slice(SHOWN).flat().length);
  $effect(() => oncount?.(unread.value?.notices.length ?? 0));
</script>

{#if unread.outage}<ErrorText text={unread.outage} />{/if}
{#if groups.length}<NoticeRows groups={groups.slice(0, SHOWN)} onseen={unread.reload} />{/if}
{#if hidden}
  <Button small kind="quiet" href="/thong-bao">{texts(words)('more', { n: hidden })}</Button>
{/if}
