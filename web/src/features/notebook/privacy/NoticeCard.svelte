<!-- One privacy notice. It reports a new version once that has been on the screen. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { PrivacyNotice } from '$lib/api/types';
  import Card from '$lib/ui/Card.svelte';
  import { t } from '$texts/vi/privacy';

  interface Props {
    notice: PrivacyNotice;
    cellName?: string;
    /** Before joining, its beginning counts; elsewhere the reader must reach its end. */
    joining?: boolean;
    onshown: (version: string) => Promise<unknown>;
    children?: Snippet;
  }
  let { notice, cellName = '', joining = false, onshown, children }: Props = $props();

  /** The first points: what is recorded, who plays it, when it is destroyed. */
  const ON_RECORDING = 3;

  function watch(list: HTMLElement) {
    const point = joining ? list.firstElementChild : list.lastElementChild;
    if (notice.shown_at || !point) return;
    const { version } = notice;
    const observer = new IntersectionObserver(
      (entries) => {
        if (!entries.some((entry) => entry.isIntersecting)) return;
        observer.disconnect();
        onshown(version).catch(() => {}); // it is then shown again
      },
      // Buttons or tabs cover the bottom of the screen.
      { rootMargin: `0px 0px ${joining ? '-35%' : '-80px'} 0px` },
    );
    observer.observe(point);
    return () => observer.disconnect();
  }
</script>

{#snippet items(points: PrivacyNotice['points'])}
  {#each points as point (point.title)}
    <li><b>{point.title}</b> {point.text}</li>
  {/each}
{/snippet}

<Card>
  <h2>{t('notice')}{cellName && `: ${cellName}`}</h2>
  <ul {@attach watch}>{@render items(notice.points.slice(0, ON_RECORDING))}</ul>
  {#if notice.points.length > ON_RECORDING}
    <details>
      <summary>{t('more')}</summary>
      <ul>{@render items(notice.points.slice(ON_RECORDING))}</ul>
    </details>
  {/if}
  {@render children?.()}
</Card>

<style>
  h2 {
    font-size: 1.125rem;
  }
  summary {
    min-height: 48px;
    padding-block: 12px;
    cursor: pointer;
  }
  li {
    margin-block: 8px;
    font-size: 1rem;
  }
</style>
