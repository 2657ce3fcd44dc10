<!-- The switch among a console's tools. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { captions } from '$texts/vi/captions';
  import { offer } from './offer.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
</script>

{#if offer.of(id)?.captions}
  <Button small kind="quiet" onclick={offer.toggle}>
    {t(offer.wanted ? 'turnOff' : 'turnOn')}
  </Button>
{/if}
