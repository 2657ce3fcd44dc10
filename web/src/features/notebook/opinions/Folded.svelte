<!-- The opinions that have their answer, folded away. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import { opinions } from '$texts/vi/opinions';

  let { children }: { children: Snippet } = $props();
</script>

<details>
  <summary>{texts(opinions)('leader.earlier')}</summary>
  <div>{@render children()}</div>
</details>

<style>
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
  div {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
</style>
