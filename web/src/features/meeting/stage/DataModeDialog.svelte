<!-- Changes the data mode during a session. -->
<script lang="ts">
  import Circle from '@lucide/svelte/icons/circle';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import { texts } from '$lib/i18n';
  import { number } from '$lib/i18n/written';
  import { self } from '$lib/state/me.svelte';
  import { DATA_MODES, hourlyCosts, lastMode } from '$lib/media/data-mode';
  import type { MediaRoom } from '$lib/media/room.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { dataMode } from '$texts/vi/data-mode';
  import ControlList from './ControlList.svelte';

  let { media, onclose }: { media: MediaRoom; onclose: () => void } = $props();
  const t = texts(dataMode);
  const costs = $derived(hourlyCosts(self.installation?.compact_audio));
  const controls = $derived(
    DATA_MODES.map((mode) => ({
      id: mode,
      label: t(mode),
      state: t('hourly', { mb: number(costs[mode]) }),
      icon: mode === media.mode ? CircleCheck : Circle,
      pressed: mode === media.mode,
      press: () => {
        lastMode.value = mode;
        void media.setMode(mode);
      },
    })),
  );
</script>

<Dialog title={t('title')} {onclose}>
  <div><ControlList {controls} onpress={onclose} /></div>
  <p>
    {#if media.publisher.wanted.camera && media.mode === 'full'}{t('cameraOff')}{/if}
    {t('extra')}
    {t('votes')}
  </p>
  {#snippet foot()}<Button onclick={onclose}>{t('close')}</Button>{/snippet}
</Dialog>

<style>
  /* Each cost on a line of its own, below its name. */
  div :global(span) {
    width: 100%;
    padding: 2px 0 10px 34px;
  }
</style>
