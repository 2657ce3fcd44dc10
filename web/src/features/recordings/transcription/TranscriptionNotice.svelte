<!-- Tells members, on the summons, that speech will be transcribed. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { captions } from '$texts/vi/captions';
  import { availability } from './availability.svelte';

  let { id }: { id: string } = $props();
  const t = texts(captions);
  $effect(() => availability.ask(id));
</script>

<ErrorText text={availability.status.outage} />
{#if availability.of(id)?.recognised}<p class="meta">{t('told')}</p>{/if}
