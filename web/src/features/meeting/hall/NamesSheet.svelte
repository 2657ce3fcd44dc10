<!-- The meeting room's sheet of names: raised hands during a vote, else the roll. -->
<script lang="ts">
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import HandsSheet from './HandsSheet.svelte';
  import RollSheet from './RollSheet.svelte';

  let { controller }: { controller: ConsoleController } = $props();
  const motion = $derived(controller.view.motion);
</script>

{#if motion?.state === 'open'}
  {#key motion.id}<HandsSheet {controller} {motion} />{/key}
{:else}
  <RollSheet {controller} />
{/if}
