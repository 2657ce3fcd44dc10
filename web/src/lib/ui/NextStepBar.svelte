<!-- The bar at the bottom of a leader's screen: the next lawful step, or exactly why not yet. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Lock from '@lucide/svelte/icons/lock';
  import { texts } from '$lib/i18n';
  import { later } from '$texts/vi/ui-later';

  interface Props {
    /** What happens in one sentence; when refused, the reason with the number missing. */
    title: string;
    /** Second line; when refused, the arithmetic and what unblocks it. */
    detail?: string;
    /** Below the detail. */
    children?: Snippet;
    refused?: boolean;
    label?: string;
    others?: Snippet;
    /** The step itself: one Button. */
    step?: Snippet;
    /** On a phone the buttons say enough: what lies above the bar needs the room. */
    brief?: boolean;
  }
  let {
    title,
    detail = '',
    children,
    refused = false,
    label,
    others,
    step,
    brief = false,
  }: Props = $props();
  const t = texts(later);
</script>

<section class={['bar', { refused, brief }]} aria-label={label ?? t('nextStep')}>
  <span class="label">{label ?? t('nextStep')}</span>
  {#if refused}<span class="lock"><Lock size={24} /></span>{/if}
  <div class="what" role="status" data-focus>
    <p class="title">{title}</p>
    {#if detail}<p class="detail">{detail}</p>{/if}
    {@render children?.()}
  </div>
  <div class="acts">
    {@render others?.()}
    {@render step?.()}
  </div>
</section>

<style>
  .bar {
    position: sticky;
    bottom: var(--tabs, 0);
    z-index: 5;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 24px;
    min-height: 88px;
    padding: 8px 24px calc(8px + var(--safe-bottom));
    background: var(--surface);
    border-top: 1px solid var(--line);
  }
  .refused {
    background: var(--warn-tint);
    border-top: 4px solid var(--warn);
  }
  .label {
    flex: none;
    width: 5em;
    font-size: 1rem;
    font-weight: 600;
    line-height: 1.3;
    text-wrap: balance;
    color: var(--ink-2);
  }
  .lock {
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    border-radius: 50%;
    background: var(--warn);
    color: var(--surface);
  }
  .what {
    flex: 1 1 18rem;
    min-width: 0;
  }
  .title {
    font-size: 1.1875rem;
    font-weight: 600;
    line-height: 1.35;
  }
  .detail {
    font-size: 1rem;
    color: var(--ink-2);
    line-height: 1.35;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 12px 16px;
    margin-left: auto;
  }
  .acts > :global(.busy) {
    opacity: 0.5;
  }
  @media (max-width: 1099px) {
    .bar {
      gap: 8px;
      min-height: 0;
      padding: 12px var(--side) calc(12px + var(--safe-bottom));
    }
    .label,
    .lock {
      display: none;
    }
    .acts {
      flex: 1 1 auto;
      gap: 8px;
    }
    .acts > :global(.button) {
      flex: 1 1 auto;
      max-width: 100%;
      padding-inline: 10px;
    }
  }
  @media (max-width: 599px) {
    .brief .what {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    .brief .acts > :global(.button) {
      flex-basis: 0;
      min-width: min-content;
      font-size: 1.0625rem;
    }
    .brief .acts > :global(.button svg) {
      display: none;
    }
  }
  /* Large text or a phone on its side: a bar that stays would leave no room for the page. */
  @media (max-height: 32em) {
    .bar {
      position: static;
    }
  }
</style>
