<!-- Sentences on references that a change of the draft breaks. -->
<script lang="ts">
  let { sentences = [] }: { sentences?: readonly string[] } = $props();
</script>

{#each sentences as sentence, at (at)}<p>{sentence}</p>{/each}

<style>
  p {
    margin: 4px 0;
    font-size: max(1rem, 0.75em);
    font-weight: 600;
    color: var(--warn);
  }
</style>
