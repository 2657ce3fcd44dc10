<!-- Captions and what was missed. They take a place in the page and lie over nothing. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import type { Live } from '$lib/session/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { captions } from '$texts/vi/captions';
  import Captions from './Captions.svelte';
  import Missed from './Missed.svelte';
  import { offer } from './offer.svelte';

  /** `switched`: with a switch of its own, where there are no controls of the room. */
  let { live, switched = false }: { live: Live; switched?: boolean } = $props();
  const t = texts(captions);
  const offered = $derived(offer.of(live.session));
  $effect(() => {
    if (live.link === 'open') offer.ask(live.session);
  });
</script>

{#if offered?.recognised}<Missed {live} />{/if}
{#if offered?.captions}
  {#if offer.wanted}<Captions session={live.session} />{/if}
  {#if switched}
    <div>
      <Button small kind="quiet" onclick={offer.toggle}>
        {t(offer.wanted ? 'turnOff' : 'turnOn')}
      </Button>
    </div>
  {/if}
{/if}
