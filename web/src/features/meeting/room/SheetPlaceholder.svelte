<!-- Stands in for a sheet while its code arrives, so that the press has an answer. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Sheet from '$lib/ui/Sheet.svelte';
  import { ui } from '$texts/vi/ui';

  let { above, onclose }: { above: Snippet; onclose: () => void } = $props();
  /** On a good line the sheet itself comes sooner. */
  const PATIENCE_MS = 1000;
  const label = texts(ui)('loading');

  let isLate = $state(false);
  $effect(() => {
    const timer = setTimeout(() => (isLate = true), PATIENCE_MS);
    return () => clearTimeout(timer);
  });
</script>

{#if isLate}
  <Sheet {label} {above} {onclose}><p class="second" role="status">{label}</p></Sheet>
{/if}
