<!-- The cell's leaders look at their own session's recording: the same player and verdict. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { SessionAccess } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { self } from '$lib/me.svelte';
  import DeskHeader from '$lib/ui/DeskHeader.svelte';
  import { desk } from '$texts/vi/desk';
  import Access from '../dossier/Access.svelte';
  import type { Player } from '../dossier/player.svelte';
  import Viewer from '../dossier/Viewer.svelte';
  import Keeping from '../keeping/Keeping.svelte';
  import Handover from './Handover.svelte';

  let { id }: { id: string } = $props();
  const t = texts(desk);
  let player = $state.raw<Player | null>(null);
  const recording = $derived(player?.recording);
  let access = $state.raw<SessionAccess | null>(null);
  $effect(() => {
    // Again once it is open, so that this opening is shown too.
    void player;
    get<SessionAccess>(`/api/sessions/${id}/access`).then(
      (told) => (access = told),
      () => {},
    );
  });
  const when = $derived(
    recording
      ? t('dossier.when', {
          title: recording.title,
          day: day(recording.started_at),
          from: clock(recording.started_at),
          to: clock(new Date(Date.parse(recording.started_at) + recording.duration_ms)),
        })
      : '',
  );
</script>

<svelte:head><title>{t('player.title')}</title></svelte:head>

<DeskHeader
  title={recording?.cell_name || t('player.title')}
  detail={when}
  who={self.me?.name ?? ''}
  back="/phien/{id}/sau-hop"
/>
<main>
  <Viewer base="/api/sessions/{id}" bind:player />
  <Keeping base="/api/sessions/{id}" />
  {#if access}
    {#if access.handover}<Handover handover={access.handover} />{/if}
    <Access title={t('access.title')} record={access.cell} />
    <Access title={t('access.committee')} record={access.committee} />
  {/if}
</main>

<style>
  main {
    flex: 1;
    min-width: 0;
  }
</style>
