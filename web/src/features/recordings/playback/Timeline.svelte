<!-- Who spoke and who was away, in a row for each person, with the finer ways to move about. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';
  import ShortcutHelp from './ShortcutHelp.svelte';
  import Lanes from './Lanes.svelte';
  import Marks from './Marks.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
  const total = $derived(player.recording.duration_ms);

  /** A press anywhere on a row goes to that moment; the list below serves keyboards. */
  function point(event: MouseEvent & { currentTarget: HTMLElement }) {
    const box = event.currentTarget.getBoundingClientRect();
    player.seek(((event.clientX - box.left) / box.width) * total);
  }
</script>

<section class="timeline" aria-label={t('line.title')}>
  <div class="moves">
    <Button small onclick={() => player.ahead()}>{t('player.ahead')}</Button>
    {#if player.later.turn}
      <Button small onclick={() => player.next('turn')}>{t('player.next')}</Button>
    {/if}
    {#if player.later.vote}
      <Button small onclick={() => player.next('vote')}>{t('player.next_vote')}</Button>
    {/if}
  </div>
  <p class="meta">{t('line.legend')}</p>
  <div class="grid">
    <Lanes {player} onpoint={point} />
    <div class="head" style:left="{40 + (60 * player.at) / total}%"></div>
  </div>
  <Marks {player} />
  <ShortcutHelp />
</section>

<style>
  .timeline {
    padding: 12px 16px;
  }
  .moves {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-bottom: 8px;
  }
  .grid {
    position: relative;
    display: grid;
    grid-template-columns: 40% 60%;
  }
  .grid :global(.name),
  .grid :global(.track) {
    position: relative;
    padding: 4px 0;
    border-bottom: 1px solid var(--line);
    font-size: 1rem;
  }
  .head {
    position: absolute;
    inset-block: 0;
    width: 2px;
    background: var(--red);
    pointer-events: none;
  }
</style>
