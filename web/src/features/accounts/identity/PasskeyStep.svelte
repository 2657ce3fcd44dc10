<!-- Offers to register a passkey on this device. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import type { Me } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { entry } from '$texts/vi/entry';
  import PasskeyButton from './PasskeyButton.svelte';

  interface Props {
    onenter: (me: Me) => void;
    onlater?: () => void;
  }
  let { onenter, onlater }: Props = $props();
  const e = texts(entry);
</script>

<div>
  <h1>{e('recordTitle')}</h1>
  <p class="second">{e('recordLead')}</p>
</div>
<PasskeyButton record {onenter} />
{#if onlater}<Button kind="quiet" wide onclick={onlater}>{e('later')}</Button>{/if}
