<!-- The list of the player's keyboard shortcuts. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Keys from '$lib/ui/Keys.svelte';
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
  <Keys {keys} />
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
  @media (hover: none) {
    .keys {
      display: none;
    }
  }
</style>
