<!-- The captions switch among a console's tools. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { captions } from '$texts/vi/captions';
  import { availability } from './availability.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
</script>

{#if availability.of(id)?.captions}
  <Button small kind="quiet" onclick={availability.toggle}>
    {t(availability.wanted ? 'turnOff' : 'turnOn')}
  </Button>
{/if}
