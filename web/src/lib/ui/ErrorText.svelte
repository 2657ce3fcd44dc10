<!-- An error message, announced at once by screen readers. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

{#if text}<p role="alert">{text}</p>{/if}

<style>
  p {
    font-weight: 600;
    color: var(--warn);
  }
</style>
