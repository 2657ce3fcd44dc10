<!-- The way to the tree while it is a single body, and so has no place in the navigation. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { bodies } from '$texts/vi/bodies';
</script>

{#if !self.me?.has_bodies}
  <Button small kind="quiet" href="/quan-tri/cap-uy">{texts(bodies)('add')}</Button>
{/if}
