<!-- What somebody typed, as plain text with its line breaks. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

{#if text}<p>{text}</p>{/if}

<style>
  p {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
