<!-- Neutral notes on a session, such as a reconnect. They change no answer. -->
<script lang="ts">
  import type { Ground } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import Grounds from '$features/verify/Grounds.svelte';

  let { notes }: { notes: readonly Ground[] } = $props();
  const t = texts(answers);
  const shown = $derived(notes.length > 3 ? 2 : 3);
</script>

{#if notes.length}
  <div>
    <Grounds grounds={notes.slice(0, shown)} />
    {#if notes.length > shown}
      <details>
        <summary>{t('notes.more', { n: notes.length - shown })}</summary>
        <Grounds grounds={notes.slice(shown)} />
      </details>
    {/if}
  </div>
{/if}

<style>
  div {
    padding: 0 20px;
    color: var(--ink-2);
  }
  summary {
    padding: 10px 0;
    font-size: 1rem;
    font-weight: 600;
    cursor: pointer;
  }
</style>
