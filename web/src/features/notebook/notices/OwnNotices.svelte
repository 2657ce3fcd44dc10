<!-- All that one was told, the newest first. Nothing unread is folded away. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { notices as words } from '$texts/vi/notices';
  import { groupNotices } from '$features/accounts/notices/groups';
  import NoticeRows from '$features/accounts/notices/NoticeRows.svelte';

  const t = texts(words);
  const received = resource(() => get('/api/me/notices/all'));
  let most = $state(20);
</script>

<Loaded of={received}>
  {#snippet children({ notices })}
    {const shown = $derived(notices.filter((one, i) => i < most || !one.read))}
    {#if shown.length}<NoticeRows groups={groupNotices(shown)} onseen={received.reload} />
    {:else}<p class="second">{t('none')}</p>{/if}
    {#if shown.length < notices.length}
      <Button onclick={() => (most = Infinity)}>{t('earlier')}</Button>
    {/if}
  {/snippet}
</Loaded>
