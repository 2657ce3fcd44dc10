<!-- The switch among the room's controls. -->
<script lang="ts">
  import CaptionsIcon from '@lucide/svelte/icons/captions';
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import Control from '../member/room/Control.svelte';
  import { offer } from './offer.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
</script>

{#if offer.of(id)?.captions}
  <Control
    label={t('captions')}
    state={t(offer.wanted ? 'on' : 'off')}
    pressed={offer.wanted}
    onclick={offer.toggle}
  >
    {#snippet icon()}<CaptionsIcon size={26} />{/snippet}
  </Control>
{/if}
