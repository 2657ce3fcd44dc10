<!-- Asks what to send, of somebody who did not come through the device test. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { t } from '$texts/vi/call-preview';
  import { blur } from './blur/choice.svelte';
  import { DeviceCheck } from './check.svelte';
  import type { JoinOptions } from './join-options';
  import Preview from './Preview.svelte';

  interface Props {
    name: string;
    /** Whether the microphone goes on with the camera. */
    speaks: boolean;
    onjoin: (options: JoinOptions) => void;
  }
  let { name, speaks, onjoin }: Props = $props();
  const check = new DeviceCheck();

  function join(sends: boolean) {
    const camera = sends && check.camera && blur.state !== 'failed';
    check.stop();
    onjoin({ camera, microphone: sends && speaks, pictures: true });
  }
</script>

<Dialog title={t('title')} onclose={() => join(false)}>
  <Preview {name} {check} />
  {#snippet foot()}
    <Button kind="quiet" onclick={() => join(false)}>{t('neither')}</Button>
    <Button kind="primary" onclick={() => join(true)}>{t(speaks ? 'both' : 'camera')}</Button>
  {/snippet}
</Dialog>
