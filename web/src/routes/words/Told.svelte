<!-- The summons says that speech is turned into text, where it is. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { captions } from '$texts/vi/captions';
  import { offer } from './offer.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
  $effect(() => offer.ask(id));
</script>

<ErrorText text={offer.status.outage} />
{#if offer.of(id)?.recognised}<p class="meta">{t('told')}</p>{/if}
