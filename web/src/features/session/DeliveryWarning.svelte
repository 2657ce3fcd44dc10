<!-- Says why a session's report cannot reach the upper committee, while that is so. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import { undelivered } from './undelivered';

  let { view }: { view: SessionView } = $props();
  const warning = $derived(undelivered(view));
</script>

{#if warning}<Banner title="{warning.title}.">{warning.detail}</Banner>{/if}
