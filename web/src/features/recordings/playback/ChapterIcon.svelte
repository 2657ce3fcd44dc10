<!-- The sign of a key point's kind. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users';
  import Vote from '@lucide/svelte/icons/vote';
  import type { Chapter } from './chapters';

  let { kind }: { kind: Chapter['kind'] } = $props();
  const Icon = $derived({ roll: Users, vote: Vote, incident: TriangleAlert, item: null }[kind]);
</script>

{#if Icon}<Icon size={20} />{/if}
