<!-- The heading of a framed page whose `main` fills the width: title, status chips, sections. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';

  interface Props {
    title: string;
    detail?: string;
    /** For a page below one of the navigation's places. */
    back?: string;
    backLabel?: string;
    /** As wide as a `.page`. */
    narrow?: boolean;
    afterTitle?: Snippet;
    chips?: Snippet;
    end?: Snippet;
    children?: Snippet;
  }
  let {
    title,
    detail,
    back,
    backLabel,
    narrow = false,
    afterTitle,
    chips,
    end,
    children,
  }: Props = $props();
</script>

<section class={{ narrow }} aria-labelledby="page-title">
  {#if back}
    <a href={back}><ChevronLeft size={20} />{backLabel || texts(ui)('back')}</a>
  {/if}
  <div class="what">
    <h1 id="page-title">{title}</h1>
    {@render afterTitle?.()}
    {#if detail}<p class="second">{detail}</p>{/if}
  </div>
  {#if chips}<div class="chips">{@render chips()}</div>{/if}
  {@render end?.()}
  {#if children}<div class="below">{@render children()}</div>{/if}
</section>

<style>
  section,
  .what,
  .chips {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 16px;
  }
  section {
    width: 100%;
    max-width: 1366px;
    margin: 0 auto;
    padding: 12px var(--side) 8px;
  }
  .chips {
    gap: 8px;
  }
  .narrow {
    max-width: 560px;
    padding-bottom: 0;
  }
  .what {
    flex: 1 1 18rem;
    align-items: baseline;
    row-gap: 0;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .below {
    width: 100%;
  }
  .below:not(:has(*)) {
    display: none;
  }
  a {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    min-height: 48px;
    padding-right: 8px;
    font-size: 1.0625rem;
    font-weight: 600;
    text-decoration: none;
  }
  @media (max-width: 599px) {
    h1 {
      font-size: 1.25rem;
    }
    p {
      font-size: 1rem;
    }
  }
  @media (min-width: 900px) {
    section:not(.narrow) {
      min-height: 68px;
      padding-inline: 24px;
    }
    section:not(.narrow) h1 {
      font-size: 1.75rem;
    }
  }
</style>
