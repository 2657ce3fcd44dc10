<!-- One line of the chart: spans by kind, later kinds on top, and their labels. -->
<script lang="ts">
  import type { Span } from './chart';
  import type { Label } from './labels';

  type Kind = 'item' | 'present' | 'absent' | 'away' | 'picture' | 'sound' | 'pause' | 'vote';
  interface Props {
    length: number;
    spans?: Partial<Record<Kind, Span[] | null>>;
    labels?: Label[];
    /** The chosen moment. It is not drawn through a label. */
    cursor?: number;
  }
  let { length, spans = {}, labels = [], cursor }: Props = $props();
  const share = (ms: number) => `${(100 * ms) / length}%`;
</script>

{#each Object.entries(spans) as [kind, list] (kind)}
  {#each list ?? [] as { start_ms, end_ms }, n (n)}
    <i class={kind} style:left={share(start_ms)} style:width={share(end_ms - start_ms)}></i>
  {/each}
{/each}
{#if cursor !== undefined && !labels.some(({ start_ms, end_ms }) => start_ms < cursor && cursor < end_ms)}
  <i class="cursor" style:left={share(cursor)}></i>
{/if}
{#each labels as { start_ms, end_ms, text }, n (n)}
  <span style:left={share(start_ms)} style:width={share(end_ms - start_ms)}>{text}</span>
{/each}

<style>
  i,
  span {
    position: absolute;
    inset-block: 0;
    min-width: 2px;
  }
  i {
    border-radius: 3px;
    forced-color-adjust: none;
    print-color-adjust: exact;
  }
  span {
    display: flex;
    align-items: center;
    justify-content: center;
    white-space: nowrap;
  }
  .item,
  .pause {
    border-inline: 1px solid var(--surface);
    background: var(--sunken);
  }
  .present {
    background: var(--ok);
    opacity: 0.38;
  }
  .absent {
    border: 1px dashed var(--line-strong);
    background: var(--surface);
  }
  .away {
    border: 1px dashed var(--warn);
    background: var(--warn-tint);
  }
  .picture,
  .sound {
    height: 2px;
    margin-block: auto;
    background: var(--ink-2);
  }
  .sound {
    height: 6px;
  }
  .vote {
    min-width: 4px;
    border-radius: 0;
  }
  .vote::before {
    content: '';
    position: absolute;
    inset: 0;
    background: var(--ink);
    opacity: 0.14;
  }
  .cursor {
    z-index: 1;
    inset-block: -1px;
    min-width: 3px;
    border-radius: 0;
    background: var(--red-ink);
  }
</style>
