<!-- Confirms that a member leaves the session. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '$lib/ui/Button.svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { texts } from '$lib/i18n';
  import { room } from '$texts/vi/room';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    above: Snippet;
    busy: boolean;
    onleave: () => void;
    onclose: () => void;
  }
  let { above, busy, onleave, onclose }: Props = $props();
  const t = texts(room);
  const s = texts(roomSheets);
</script>

<Sheet label={s('leaveTitle')} title {above} {onclose}>
  <p>{s('leaveWhy')}</p>
  {#snippet foot()}
    <div>
      <Button wide onclick={onclose}>{s('stay')}</Button>
      <Button kind="primary" wide {busy} onclick={onleave}>{t('leave')}</Button>
    </div>
  {/snippet}
</Sheet>

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
</style>
