<!-- The player's speed and full-screen buttons. -->
<script lang="ts">
  import Gauge from '@lucide/svelte/icons/gauge';
  import Maximize from '@lucide/svelte/icons/maximize';
  import { texts } from '$lib/i18n';
  import { number } from '$lib/i18n/written';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';

  interface Props {
    player: Player;
    /** None where the browser lets only a video fill the screen. */
    fill?: () => void;
  }
  let { player, fill }: Props = $props();
  const t = texts(desk);
</script>

<button class="speed" onclick={() => player.faster()}>
  <Gauge size={20} />{t('player.speed', { n: number(player.speed, 2) })}
</button>
{#if fill}
  <button onclick={fill}><Maximize size={20} />{t('player.fill')}</button>
{/if}
