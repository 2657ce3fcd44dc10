<!-- The chair's console. -->
<script lang="ts">
  import Console from './Console.svelte';

  let { id }: { id: string } = $props();
</script>

<Console {id} />
