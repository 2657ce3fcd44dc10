<!-- A part of a page's picture. It is fetched when it comes into sight, and scrolls sideways
     where it would otherwise be too small to read. -->
<script lang="ts">
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/reader';
  import { cropOf } from './outline';
  import type { Doubt, Paper } from './paper';

  let { paper, page, box }: { paper: Paper; page: number; box: Doubt['box'] } = $props();
  const crop = $derived(cropOf(box));
  let seen = $state(false);
  let failed = $state(false);
  let width = $state(0);
  let height = $state(0);
  const address = resource(() => (seen ? paper.picture(page) : null));
  const shape = $derived(width / height || Math.SQRT1_2);

  function watch(element: HTMLElement) {
    const observer = new IntersectionObserver(
      (entries) => (seen ||= entries.some((entry) => entry.isIntersecting)),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }

  function retry() {
    failed = false;
    void address.reload();
  }
</script>

{#if failed || address.error}
  <p>{t('pageFailed')} <Button small onclick={retry}>{t('retry')}</Button></p>
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="passage" tabindex="0" role="img" aria-label={t('passage', { page })} {@attach watch}>
    <div style:--share={crop.width} style:--ratio={(shape * crop.width) / crop.height}>
      {#if address.value}
        <img
          src={address.value}
          alt=""
          style:transform="translate({-100 * crop.left}%, {-100 * crop.top}%)"
          bind:naturalWidth={width}
          bind:naturalHeight={height}
          onerror={() => (failed = true)}
        />
      {/if}
    </div>
  </div>
{/if}

<style>
  .passage {
    margin-top: 4px;
    overflow-x: auto;
  }
  .passage > div {
    position: relative;
    width: clamp(var(--share) * 36em, 100%, var(--share) * 56em);
    aspect-ratio: var(--ratio);
    overflow: hidden;
    background: var(--page);
  }
  /* Nobody scrolls the projector. */
  :global(.passive) .passage > div {
    max-width: min(100%, 55vh * var(--ratio));
  }
  img {
    position: absolute;
    width: calc(100% / var(--share));
    max-width: none;
  }
</style>
