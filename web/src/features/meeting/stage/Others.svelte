<!-- The last place among the small tiles: how many more there are. It opens the gallery. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { roomStage } from '$texts/vi/room-stage';

  let { count, onpress }: { count: number; onpress: () => void } = $props();
  const t = texts(roomStage);
</script>

<button class="others" onclick={onpress}>
  {t('others', { count })}<span class="sr">: {t('showAll')}</span>
</button>

<style>
  button {
    position: relative;
    min-height: 48px;
    padding: 2px 10px;
    border: 0;
    border-radius: var(--r-tile);
    background: var(--stage-2);
    font-size: min(1rem, 21px);
    line-height: 1.2;
    outline-offset: -3px;
  }
  button:hover {
    background: var(--stage-line);
  }
</style>
