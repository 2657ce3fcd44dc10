<!-- Above a sheet: the chair's reminder to vote, or the captions. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';
  import CaptionsAbove from '$features/recordings/transcription/CaptionsAbove.svelte';
  import { feed } from '$features/recordings/transcription/feed.svelte';

  let { view }: { view: SessionView } = $props();
  const t = texts(roomStage);
</script>

{#if view.reminded_at}<b role="status">{t('reminded')}</b>
{:else if feed.followed}<CaptionsAbove />{/if}

<style>
  b {
    padding: 0 12px 4px;
    font-size: min(1rem, 19px);
  }
</style>
