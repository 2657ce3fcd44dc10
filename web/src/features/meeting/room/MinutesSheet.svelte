<!-- The draft minutes, as members read them before they agree. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { texts } from '$lib/i18n';
  import { roomSheets } from '$texts/vi/room-sheets';
  import Lazy from '$lib/ui/Lazy.svelte';
  import type { SessionView } from '$lib/api/types';

  interface Props {
    view: SessionView;
    above: Snippet;
    onclose: () => void;
  }
  let { view, above, onclose }: Props = $props();
  const s = texts(roomSheets);
</script>

<Sheet label={s('minutesTitle')} title {above} {onclose}>
  <Lazy of={() => import('$features/session/MinutesText.svelte')} given={{ view }} />
</Sheet>
