<!-- The chooser of a dispatch's file. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Banner from '$lib/ui/Banner.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import { ACCEPTED } from '$features/documents/papers/attachment-files';
  import type { Enclosure } from './enclosure.svelte';

  let { label, enclosure }: { label: string; enclosure: Enclosure } = $props();
  const t = texts(dispatches);
</script>

<label>
  <b>{label}</b>
  <input
    type="file"
    accept={ACCEPTED}
    multiple
    onchange={(event) => enclosure.choose(event.currentTarget.files)}
  />
</label>
{#if enclosure.dropped}
  <Banner title={t('send.file.dropped', { name: enclosure.name })} />
{/if}

<style>
  input {
    width: 100%;
    min-height: 48px;
    padding-top: 8px;
  }
</style>
