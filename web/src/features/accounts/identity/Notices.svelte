<!-- Notices for officers and administrators, who skip the home page that shows them to members. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { notices } from '$texts/vi/notices';
  import { newestFirst } from '../notices/groups';
  import NoticeRows from '../notices/NoticeRows.svelte';

  const t = texts(notices);
  const unread = resource(() => (self.me?.member_id ? null : get('/api/me/notices'))).poll(10_000);
  const groups = $derived(newestFirst(unread.value?.notices));
  let shown = $state(1);
  const hidden = $derived(groups.slice(shown).flat().length);
</script>

{#if unread.outage}<Banner title={unread.outage} />{/if}
{#if groups.length}<NoticeRows groups={groups.slice(0, shown)} onseen={unread.reload} />{/if}
{#if hidden}
  <Button small kind="quiet" onclick={() => (shown = Infinity)}>{t('more', { n: hidden })}</Button>
{/if}
