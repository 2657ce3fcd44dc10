<!-- The dossier's one list of points, the weighty first. Each plays its moment. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import Play from '@lucide/svelte/icons/play';
  import type { Snippet } from 'svelte';
  import type { Ground } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { answers } from '$texts/vi/answers';
  import ToneIcon from '$features/verify/ToneIcon.svelte';

  interface Props {
    points: readonly Ground[];
    onplay?: (at: string) => void;
    onremark?: (point: Ground) => void;
    /** Stands beside the heading. */
    children: Snippet;
  }
  let { points, onplay, onremark, children }: Props = $props();
  const t = texts(answers);
</script>

<section aria-label={t('points')}>
  <header>
    <h2>{points.length ? t('points.count', { n: points.length }) : t('points.none')}</h2>
    {@render children()}
  </header>
  <ul>
    {#each points as point, i (i)}
      {const { at, tone, affects, question } = $derived(point)}
      <li class={{ warns: !!affects }}>
        <span class="time">
          {#if at && onplay}
            <Button small aria-describedby="point-{i}" onclick={() => onplay(at)}>
              {#snippet icon()}<Play size={18} />{/snippet}
              <span class="sr">{t('points.play')}</span>
              {clock(at)}
            </Button>
          {:else if at}{clock(at)}{/if}
        </span>
        <p id="point-{i}">{point.sentence}</p>
        {#if affects || tone !== 'info'}
          <b>
            <ToneIcon {tone} />
            <span class="sr">{t(`tone.${tone}`)}:</span>
            {t(affects === 'result' ? 'points.result' : `short.${question}`)}
          </b>
        {/if}
        <!-- The cell reads a remark, and must not learn from it what members told the committee. -->
        {#if onremark && question !== 'witnesses'}
          <Button small kind="quiet" aria-describedby="point-{i}" onclick={() => onremark(point)}>
            {#snippet icon()}<Pencil size={18} />{/snippet}
            {t('points.remark')}
          </Button>
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    font-size: 1rem;
    line-height: 1.35;
  }
  header,
  li {
    position: relative;
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
    min-height: 52px;
    padding: 5px 16px;
  }
  li {
    border-top: 1px solid var(--line);
  }
  h2 {
    flex: 1 1 auto;
    font-size: 1.125rem;
  }
  p {
    flex: 1 1 16rem;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b {
    display: flex;
    align-items: center;
    gap: 6px;
  }
  .time {
    min-width: 6.75rem;
  }
  .warns {
    background: var(--warn-tint);
  }
  @media (max-width: 599px) {
    li p {
      order: -1;
    }
    .time:empty {
      display: none;
    }
  }
</style>
