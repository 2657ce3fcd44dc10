<!-- Captions and what was missed. They take a place in the page and lie over nothing. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Captions from './Captions.svelte';
  import Missed from './Missed.svelte';
  import { availability } from './availability.svelte';

  let { live, above }: { live: LiveSession; above?: Snippet } = $props();
  // The room gives its props anew with every view: effects must hang on these, not on `live`.
  const session = $derived(live.session);
  const open = $derived(live.link === 'open');
  const offered = $derived(availability.of(session));
  $effect(() => {
    if (open) availability.ask(session);
  });
</script>

{#if offered?.recognised}<Missed {session} {open} now={() => live.now()} {above} />{/if}
{#if offered?.captions && availability.wanted}<Captions {session} {above} />{/if}
