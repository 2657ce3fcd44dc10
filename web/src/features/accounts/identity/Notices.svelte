<!-- Notices for officers and administrators, who skip the home page that shows them to members. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { member } from '$texts/vi/member';

  const t = texts(member);
  const notices = resource(() => (self.me?.member_id ? null : get('/api/me/notices'))).poll(10_000);
  const unseen = $derived(notices.value?.notices ?? []);
  const dismissal = new Action();
  const seen = (id: string) =>
    dismissal.run(() => post('/api/me/notices/seen', { ids: [id] }).then(notices.reload));
</script>

{#if dismissal.error || notices.outage}<Banner title={dismissal.error || notices.outage} />{/if}
{#each unseen.slice(0, 1) as { id, text, link } (id)}
  <Banner title={unseen.length > 1 ? t('oldestNotice', { n: unseen.length }) : t('notices')}>
    {text}
    {#snippet action()}
      {#if link}<Button small href={link} onclick={() => seen(id)}>{t('noticeOpen')}</Button>{/if}
      <Button small onclick={() => seen(id)}>{t('noticeSeen')}</Button>
    {/snippet}
  </Banner>
{/each}
