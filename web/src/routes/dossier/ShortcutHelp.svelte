<!-- The list of the player's keyboard shortcuts. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';

  const t = texts(desk);
  const keys = [
    [t('keys.space'), t('keys.play')],
    ['← →', t('player.step')],
    ['N', t('player.next')],
    ['B', t('player.next_vote')],
    ['T', t('keys.speed')],
    ['F', t('player.fill')],
    ['1 2 3', t('player.ways')],
  ];
</script>

<p class="keys">
  <b>{t('keys.title')}</b>
  {#each keys as [key, does] (key)}<span><kbd>{key}</kbd> {does}</span>{/each}
</p>

<style>
  .keys {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 18px;
    padding: 8px 0;
    font-size: 1rem;
    color: var(--ink-2);
  }
  kbd {
    padding: 1px 7px;
    border: 1px solid var(--line-strong);
    border-radius: 5px;
    background: var(--surface);
    font: inherit;
    font-weight: 600;
    color: var(--ink);
  }
  @media (hover: none) {
    .keys {
      display: none;
    }
  }
</style>
