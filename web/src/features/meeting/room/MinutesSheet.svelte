<!-- The draft minutes, as members read them before they agree. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { texts } from '$lib/i18n';
  import { roomSheets } from '$texts/vi/room-sheets';

  interface Props {
    text: string;
    above: Snippet;
    onclose: () => void;
  }
  let { text, above, onclose }: Props = $props();
  const s = texts(roomSheets);
</script>

<Sheet label={s('minutesTitle')} title {above} {onclose}>
  <p>{text}</p>
</Sheet>

<style>
  p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
