<!-- Every moment of the timeline as a button, for keyboards, screen readers and fingers. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import { speaking } from './timeline';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const recording = $derived(player.recording);
  const time = (ms: number) => clock(player.when(ms));
  const kind = $derived(speaking(recording));
  const all = $derived(
    recording.marks
      .filter((mark) => mark.kind !== 'floor' || kind === 'floor')
      .toSorted((a, b) => a.at_ms - b.at_ms),
  );
</script>

<details>
  <summary>{t('line.marks')}</summary>
  <ul>
    {#each all as mark, i (i)}
      <li>
        <button onclick={() => player.listen(mark.at_ms)}>
          <b>{time(mark.at_ms)}</b>
          {mark.kind === kind
            ? t('line.spoke', { name: mark.label, time: time(mark.at_ms) })
            : mark.label}
        </button>
      </li>
    {/each}
  </ul>
</details>

<style>
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
  ul {
    columns: 3 280px;
  }
  button {
    min-height: 48px;
    width: 100%;
    padding: 6px 8px;
    border: 0;
    border-radius: var(--r-chip);
    background: none;
    font-size: 1rem;
    text-align: left;
  }
  button:hover {
    background: var(--sunken);
  }
</style>
