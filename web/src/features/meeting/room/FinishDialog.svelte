<!-- Opens when the hand is pressed during one's own turn to speak. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { room } from '$texts/vi/room';
  import { roomStage } from '$texts/vi/room-stage';

  let { onfinish, onclose }: { onfinish: () => void; onclose: () => void } = $props();
  const t = texts(room);

  function finish() {
    onclose();
    onfinish();
  }
</script>

<Dialog title={t('yourFloor')} {onclose}>
  <Button onclick={finish}>{t('finishSpeaking')}</Button>
  <Button kind="quiet" onclick={onclose}>{texts(roomStage)('close')}</Button>
</Dialog>
