<!-- The chooser of a dispatch's file. -->
<script lang="ts">
  import { ACCEPTED } from '$features/documents/papers/attachment-files';
  import type { Enclosure } from './enclosure.svelte';

  let { label, enclosure }: { label: string; enclosure: Enclosure } = $props();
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

<style>
  input {
    width: 100%;
    min-height: 48px;
    padding-top: 8px;
  }
</style>
