<!-- After a drop: what was said meanwhile. It shows itself only if something was. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { captions } from '$texts/vi/captions';
  import type { MissedWords, SpokenLine } from './types';

  /** The last sentences are still being written down when the line is back. */
  const ASKED_AFTER_MS = [1, 8, 16, 25, 40, 60, 90, 150, 300].map((seconds) => 1000 * seconds);
  let { session, present }: { session: string; present: boolean } = $props();
  const t = texts(captions);
  let lines = $state.raw<SpokenLine[]>([]);
  /** Up to when they were read and put away. */
  let read = $state(0);
  let open = $state(false);
  const unread = $derived(lines.filter((line) => line.to_ms > read));

  $effect(() => {
    if (!present) return;
    const path = `/api/sessions/${session}/missed`;
    const timers: number[] = [];
    const stop = () => timers.forEach(clearTimeout);
    const ask = () =>
      get<MissedWords>(path).then(
        (told) => (told.dropped ? (lines = told.lines) : stop()),
        () => {},
      );
    timers.push(...ASKED_AFTER_MS.map((ms) => window.setTimeout(ask, ms)));
    return stop;
  });

  function close() {
    read = Math.max(...lines.map((line) => line.to_ms));
    open = false;
  }
</script>

{#if unread.length}
  <section aria-label={t('missedTitle')}>
    <header>
      {#if open}
        <p><b>{t('missedTitle')}</b><br /><span class="meta">{t('machine')}</span></p>
      {:else}
        <Button small onclick={() => (open = true)}>{t('missed')}</Button>
      {/if}
      <Button small kind="quiet" onclick={close}>{t('close')}</Button>
    </header>
    {#each open ? unread : [] as line (line.id)}
      <p><b>{line.name}:</b> {line.text}</p>
    {/each}
  </section>
{/if}

<style>
  section {
    display: grid;
    flex: none;
    gap: 8px;
    max-height: 45vh;
    overflow-y: auto;
    padding: 8px 16px;
    background: var(--sunken);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  header p {
    flex: 1;
  }
</style>
