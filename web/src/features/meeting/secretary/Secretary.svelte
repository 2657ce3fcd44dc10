<!-- The session secretary's console, which opens at the writing page. -->
<script lang="ts">
  import Console from '../console/Console.svelte';

  let { id }: { id: string } = $props();
</script>

<Console {id} secretary />
