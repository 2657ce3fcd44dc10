<!-- The notice that the chair has lost the connection, shown whatever else is wrong. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    since: string;
    /** What happens, and when, if nobody else may take the chair either. */
    leaderless: string;
  }
  let { since, leaderless }: Props = $props();
  const s = texts(roomSheets);
</script>

<div>
  <Banner title={s(leaderless ? 'leaderless' : 'chairAway', { time: clock(since) })}>
    {#snippet icon()}<TriangleAlert size={24} />{/snippet}
    {leaderless || s('chairAwayWhy')}
  </Banner>
</div>

<style>
  /* Below another banner it is a second matter. */
  :global(.banner) + div {
    border-top: 1px solid var(--warn);
  }
</style>
