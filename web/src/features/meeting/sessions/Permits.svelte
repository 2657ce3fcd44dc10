<!-- Whether a cell may meet online, and the authorisations that allow it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Authorisations from '../convening/Authorisations.svelte';
  import Eligibility from '../convening/Eligibility.svelte';

  let { cell }: { cell: string } = $props();
  const cells = resource(() => get('/api/cells'));
  const issuer = $derived(cells.value?.cells.find((one) => one.id === cell)?.issuer ?? '');
  /** Permits entered since the page was opened: what they decide is asked for anew. */
  let permits = $state(0);
</script>

{#key permits}<Eligibility {cell} />{/key}
<!-- The form reads the usual issuer once, when it is made. -->
<Loaded of={cells}>
  {#snippet children()}<Authorisations {cell} {issuer} added={() => permits++} />{/snippet}
</Loaded>
