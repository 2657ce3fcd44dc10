<!-- A session in progress: attendance, agenda item, recording. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import { stages } from '$texts/vi/stages';

  let { tile }: { tile: CellTile } = $props();

  const t = texts(desk);
</script>

<div class="running on-stage" data-in-use="true">
  <p class="top">
    <b>{t('board.running')}</b>
    <span class="rec">
      {#if tile.recorder === 'recording'}
        <i></i>{t('board.recording')}
      {:else if tile.recorder}
        <TriangleAlert size={18} />{t('board.not_recording')}
      {/if}
    </span>
  </p>
  {#if tile.stage && !(tile.item && tile.stage === 'items')}<p class="item">
      {texts(stages)(tile.stage)}
    </p>{/if}
  {#if tile.item}<p class="item">{tile.item}</p>{/if}
  <p class="facts">
    <span>
      <Users size={20} />
      {tile.present === null
        ? t('board.silent')
        : t('board.present', { present: tile.present, base: tile.base ?? 0 })}
    </span>
    {#if tile.needed !== null && tile.present !== null}
      <span>{t('board.needed', { n: tile.needed })}</span>
      <span>
        {#if tile.present >= tile.needed}
          <Check size={20} />{t('board.enough')}
        {:else}
          <TriangleAlert size={18} />{t('board.short', {
            n: tile.needed - tile.present,
          })}
        {/if}
      </span>
    {/if}
  </p>
  {#if tile.secret_vote}
    <p class="result"><b>{t(`board.secret.${tile.secret_vote}`)}</b></p>
  {/if}
  {#each tile.results as [motion, arithmetic], i (i)}
    <p class="item result">{motion} <b>{arithmetic}</b></p>
  {/each}
</div>

<style>
  .running {
    padding: 10px 16px;
    border-radius: var(--r-control);
    background: var(--stage);
    color: var(--on-stage);
  }
  .top,
  .facts,
  .facts span,
  .rec {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .top {
    justify-content: space-between;
  }
  .rec {
    font-size: 1rem;
  }
  .rec i {
    width: 12px;
    height: 12px;
    border-radius: 50%;
    background: var(--rec);
  }
  .result {
    margin-top: 6px;
    overflow-wrap: anywhere;
  }
  .item {
    font-size: 1.0625rem;
    color: var(--on-stage-2);
  }
  .facts {
    gap: 4px 16px;
    font-size: 1.0625rem;
    font-weight: 600;
  }
</style>
