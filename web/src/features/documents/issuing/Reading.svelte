<!-- A signed document for somebody who only reads it: its content first, in large type. -->
<script lang="ts">
  import type { IssuedDocument, IssuedVersion } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import TextSize from '$lib/ui/TextSize.svelte';
  import Changes from './Changes.svelte';
  import { named, standing } from './issued';
  import VersionFiles from './VersionFiles.svelte';

  let { one, version }: { one: IssuedDocument; version: IssuedVersion } = $props();
  const { kind, words } = $derived(standing(one));
</script>

<div class="reading">
  <div class="tools">
    {#if kind === 'ok'}<p>{words}</p>{:else}<Banner {kind} title={words} />{/if}
    <TextSize />
  </div>
  <Changes {version} framed />
  <DocumentView url="{version.url}.html" label={named(one)} reflow />
  <VersionFiles versions={one.versions} />
</div>

<style>
  .reading {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    width: 100%;
    max-width: 820px;
    margin: -8px auto 0;
  }
  .tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 8px;
  }
  p {
    flex: 1 1 8em;
    color: var(--ok);
    font-size: 1rem;
    font-weight: 600;
  }
</style>
