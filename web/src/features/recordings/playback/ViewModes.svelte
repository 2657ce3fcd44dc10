<!-- The player's view modes: the speaker, one person, everybody. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const one = $derived(!player.everybody && player.chosen !== null);
</script>

<div role="group" aria-label={t('player.ways')}>
  <button aria-pressed={!player.everybody && !one} onclick={() => player.watch(null)}>
    {t('player.follow')}
  </button>
  <button aria-pressed={one} onclick={() => player.watch(player.main)}>{t('player.one')}</button>
  <button aria-pressed={player.everybody} onclick={() => (player.everybody = true)}>
    {t('player.everybody')}
  </button>
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 4px;
  }
  button {
    min-height: 48px;
    padding: 6px 9px;
    border: 1.5px solid transparent;
    border-radius: var(--r-small);
    background: none;
    color: var(--on-stage);
    font-size: 1rem;
    font-weight: 600;
  }
  button:hover {
    background: var(--stage-2);
  }
  [aria-pressed='true'] {
    border-color: var(--on-stage);
    background: var(--stage-2);
  }
  @media (max-width: 599px) {
    button {
      padding: 6px;
    }
  }
</style>
