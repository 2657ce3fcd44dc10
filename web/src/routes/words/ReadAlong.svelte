<!-- Captions and what was missed. They take a place in the page and lie over nothing. -->
<script lang="ts">
  import type { Live } from '$lib/session/live.svelte';
  import Captions from './Captions.svelte';
  import Missed from './Missed.svelte';
  import { offer } from './offer.svelte';

  let { live }: { live: Live } = $props();
  // The room gives its props anew with every view: effects must hang on these, not on `live`.
  const session = $derived(live.session);
  const open = $derived(live.link === 'open');
  const present = $derived(open && live.me?.attendance === 'present');
  const offered = $derived(offer.of(session));
  $effect(() => {
    if (open) offer.ask(session);
  });
</script>

{#if offered?.recognised}<Missed {session} {present} />{/if}
{#if offered?.captions && offer.wanted}<Captions {session} />{/if}
