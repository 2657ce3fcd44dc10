<!-- The privacy notice, until the member has been shown this version. It needs no press. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import { t } from '$texts/vi/privacy';
  import NoticeCard from './NoticeCard.svelte';

  interface Props {
    joining?: boolean;
    /** On a summons of this cell, what is recorded is said every time. */
    summonedBy?: string;
  }
  let { joining = false, summonedBy = '' }: Props = $props();
  const loaded = resource(() => get('/api/me/privacy'));
  const notices = $derived(loaded.value?.notices ?? []);
</script>

{#each notices as notice (notice.cell_id)}
  {#if !notice.shown_at}
    <NoticeCard
      {notice}
      {joining}
      cellName={notices.length > 1 ? notice.cell_name : ''}
      onshown={(version) => post('/api/me/privacy/shown', { version })}
    >
      <p class="meta">{t('again')}</p>
    </NoticeCard>
  {:else if notice.cell_id === summonedBy}
    <p class="meta">{notice.points[0]?.text}</p>
  {/if}
{/each}
