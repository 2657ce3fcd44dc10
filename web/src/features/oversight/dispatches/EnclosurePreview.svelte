<!-- Shows a dispatch's converted file, and sends once the officer has confirmed it. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Lazy from '$lib/ui/Lazy.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import type { Enclosure } from './enclosure.svelte';

  let { enclosure, onconfirmed }: { enclosure: Enclosure; onconfirmed: () => void } = $props();
</script>

{#if enclosure.preview}
  {const preview = $derived(enclosure.preview)}
  <Lazy
    of={() => import('$features/documents/papers/PaperPreview.svelte')}
    given={{
      preview,
      act: texts(dispatches)('send.go'),
      onconfirm: () => enclosure.confirm(preview).then(onconfirmed),
      onclose: () => (enclosure.preview = null),
    }}
  />
{/if}
