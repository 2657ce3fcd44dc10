<!-- A lazily loaded component; its children are shown until the code has arrived. -->
<script lang="ts" generics="T extends Record<string, any>">
  import type { Component, Snippet } from 'svelte';
  import { loadWithRetry } from '$lib/browser/lazy-load';

  interface Props {
    of: () => Promise<{ default: Component<T> }>;
    given: T;
    children?: Snippet;
  }
  let { of, given, children }: Props = $props();
</script>

{#await loadWithRetry(of)}{@render children?.()}{:then { default: Shown }}<Shown
    {...given}
  />{/await}
