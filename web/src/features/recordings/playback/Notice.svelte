<!-- The player's notice of missing video or audio and of late speech, with what can be done. -->
<script lang="ts">
  import RefreshCw from '@lucide/svelte/icons/refresh-cw';
  import { texts } from '$lib/i18n';
  import { desk } from '$texts/vi/desk';
  import type { Player } from './player.svelte';

  let { player }: { player: Player } = $props();
  const t = texts(desk);
</script>

{#if !player.able}
  <div class="notice" role="status">
    {t('player.unable')}
    <button onclick={() => document.getElementById('films')?.focus()}>{t('player.film')}</button>
  </div>
{:else if player.held}
  <div class="notice" role="status">{t('player.held')}</div>
{:else if player.drop && !player.failed && !player.loading}
  <div class="notice" role="status">
    <b>{player.drop.label}.</b>
    {player.drop.detail}
  </div>
{:else if player.gap && !player.drop}
  <div class="notice" role="status">{t('player.gap', { reason: player.gap.reason })}</div>
{:else if player.loading}
  <div class="notice" role="status">{t('player.loading')}</div>
{:else if player.failed}
  <div class="notice" role="status">
    {player.why || t('player.failed')}
    <button onclick={() => player.retry()}><RefreshCw size={20} />{t('player.retry')}</button>
  </div>
{/if}

<style>
  .notice {
    position: absolute;
    bottom: 10px;
    left: 50%;
    width: max-content;
    max-width: calc(100% - 20px);
    padding: 8px 14px;
    transform: translateX(-50%);
    border-radius: var(--r-chip);
    background: var(--stage);
    color: var(--on-stage);
    font-size: 1rem;
    line-height: 1.4;
    text-align: center;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    margin-left: 12px;
    padding: 6px 12px;
    border: 1.5px solid var(--stage-line);
    border-radius: var(--r-small);
    background: none;
    color: inherit;
    font-weight: 600;
  }
</style>
