<!-- A link to a moment in a recording: on its `page`, or in the player that is open here. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { texts } from '$lib/i18n';
  import { clockSeconds } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { figures } from '$texts/vi/figures';
  import { listenLink } from '$features/recordings/playback/link';
  import type { Player } from '$features/recordings/playback/player.svelte';

  let { at, page, player }: { at: string; page: string; player?: Player | null } = $props();
  const t = texts(figures);

  function listen() {
    player?.listen(Date.parse(at) - Date.parse(player.recording.started_at));
    scrollTo(0, 0);
  }
</script>

<Button small kind="quiet" href={player ? undefined : listenLink(page, at)} onclick={listen}>
  {#snippet icon()}<Play size={18} />{/snippet}
  {t('listen', { time: clockSeconds(at) })}
</Button>
