<!-- The player's view modes: the speaker, one person, everybody. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const MODES = ['follow', 'one', 'everybody'] as const;

  function choose(mode: string) {
    if (mode === 'everybody') player.everybody = true;
    else player.watch(mode === 'one' ? player.main : null);
  }
</script>

<select
  aria-label={t('player.ways')}
  value={player.everybody ? 'everybody' : player.chosen === null ? 'follow' : 'one'}
  onchange={(event) => choose(event.currentTarget.value)}
>
  {#each MODES as mode (mode)}<option value={mode}>{t(`player.${mode}`)}</option>{/each}
</select>

<style>
  select {
    display: block;
    max-width: 100%;
    min-height: 44px;
    margin-left: auto;
    border: 0;
    background: var(--stage);
    font-size: 1rem;
    font-weight: 600;
  }
</style>
