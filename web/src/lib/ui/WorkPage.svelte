<!-- The layout of an officer's or administrator's page: title, actions, then the content. -->
<script lang="ts">
  import type { ComponentProps, Snippet } from 'svelte';
  import WorkHeader from './WorkHeader.svelte';

  type Props = ComponentProps<typeof WorkHeader> & { children: Snippet };
  let { title, detail, back, backLabel, afterTitle, chips, children }: Props = $props();
</script>

<svelte:head><title>{title}</title></svelte:head>

<WorkHeader {title} {detail} {back} {backLabel} {afterTitle} {chips} />
<main class="page">{@render children()}</main>

<style>
  main {
    gap: 12px;
    max-width: 1366px;
    padding-top: 4px;
  }
  @media (min-width: 900px) {
    main {
      padding-inline: 24px;
    }
  }
</style>
