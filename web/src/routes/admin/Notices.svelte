<!-- Officers and administrators are led past the first page, so their own tells them what it would. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { Notices } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/me.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { member } from '$texts/vi/member';
  import { Loading } from './loading.svelte';

  const t = texts(member);
  const told = new Loading<Notices>('/api/me/notices');
  $effect(() => {
    if (!self.me?.member_id) return told.follow();
  });
  const seen = (id: string) => post(`${told.path}/seen`, { ids: [id] }).then(told.load, () => {});
</script>

{#each told.value?.notices.slice(0, 1) ?? [] as { id, text, link } (id)}
  <Banner title={t('notices')}>
    {text}
    {#snippet action()}
      {#if link}<Button small href={link} onclick={() => seen(id)}>{t('noticeOpen')}</Button>{/if}
      <Button small onclick={() => seen(id)}>{t('noticeSeen')}</Button>
    {/snippet}
  </Banner>
{/each}
