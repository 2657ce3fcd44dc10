<!-- The picture of one page of a paper. -->
<script lang="ts">
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/reader';
  import type { Paper } from './paper';

  interface Props {
    paper: Paper;
    page: number;
    /** `whole`: no higher than its parent, for a screen that nobody scrolls. */
    fit?: 'width' | 'large' | 'whole';
    onshown?: () => void;
  }
  let { paper, page, fit = 'width', onshown }: Props = $props();
  const address = resource(() => paper.picture(page), { clear: true });
  let loaded = $state('');
  let failed = $state('');

  function retry() {
    failed = '';
    void address.reload();
  }
</script>

{#if address.error || (failed && failed === address.value)}
  <p role="alert">{t('pageFailed')}</p>
  <Button small onclick={retry}>{t('retry')}</Button>
{:else}
  {#if !address.value || loaded !== address.value}
    <p class="meta" role="status">{t('loading')}</p>
  {/if}
  {#key address.value}
    {#if address.value}
      <img
        class={fit}
        src={address.value}
        alt={t('pagePicture', { name: paper.name, page, pages: paper.pages })}
        onload={() => {
          loaded = address.value ?? '';
          onshown?.();
        }}
        onerror={() => (failed = address.value ?? '')}
      />
    {/if}
  {/key}
{/if}

<style>
  img {
    display: block;
    width: 100%;
    max-width: 56rem;
    margin: 0 auto;
    background: var(--page);
    box-shadow: var(--shadow-float);
  }
  .large {
    width: 220%;
    max-width: 90rem;
  }
  .whole {
    width: auto;
    max-width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>
