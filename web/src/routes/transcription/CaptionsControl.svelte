<!-- The captions switch among the room's controls. -->
<script lang="ts">
  import CaptionsIcon from '@lucide/svelte/icons/captions';
  import { texts } from '$lib/i18n';
  import { captions } from '$texts/vi/captions';
  import Control from '../member/room/Control.svelte';
  import { availability } from './availability.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
</script>

{#if availability.of(id)?.captions}
  <Control
    label={t('captions')}
    state={t(availability.wanted ? 'on' : 'off')}
    pressed={availability.wanted}
    onclick={availability.toggle}
  >
    {#snippet icon()}<CaptionsIcon size={26} />{/snippet}
  </Control>
{/if}
