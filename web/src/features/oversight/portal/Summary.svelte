<!-- One session's figures, and what stands out in it with its arithmetic. -->
<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { SessionSummary } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { figures } from '$texts/vi/figures';
  import Moment from '../dispatches/Moment.svelte';
  import { CHARTS } from '../desk/measures';

  let { session }: { session: SessionSummary } = $props();
  const t = texts(figures);
  /** The other anomalies are about the whole session, so there is no moment to listen to. */
  const AUDIBLE = ['left', 'undiscussed', 'gaps'];
</script>

{#if session.figures}
  <dl>
    {#each CHARTS.flat() as measure (measure.title)}
      {#if measure.value(session.figures) !== null}
        <div>
          <dt class="meta">{measure.title}</dt>
          <dd>{measure.describe(session.figures)}</dd>
        </div>
      {/if}
    {/each}
  </dl>
{/if}
{#if session.anomalies.length}
  <ul aria-label={t('anomalies')}>
    {#each session.anomalies as { kind, sentence, at }, i (i)}
      <li>
        <TriangleAlert size={20} />
        <span>{sentence}</span>
        {#if at && AUDIBLE.includes(kind) && session.readable !== false}<Moment
            {at}
            page="/ho-so/{session.session_id}"
          />{/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 28px;
    margin: 0;
  }
  dd {
    margin: 0;
    font-weight: 600;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    margin-top: 6px;
    padding: 6px 10px;
    border-radius: var(--r-small);
    background: var(--warn-tint);
  }
  span {
    flex: 1 1 180px;
  }
</style>
