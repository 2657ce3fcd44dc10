<!-- The room's header: recording, agenda item, present and needed. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import LogOut from '@lucide/svelte/icons/log-out';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import Users from '@lucide/svelte/icons/users-round';
  import RecordingChip from '$lib/ui/RecordingChip.svelte';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { room } from '$texts/vi/room';
  import { stages } from '$texts/vi/stages';

  const say = texts(stages);
  let { view, onleave }: { view: SessionView; onleave: () => void } = $props();
  const t = texts(room);
  const current = $derived(view.items.find((one) => one.item.id === view.current_item));
  const quorum = $derived(view.quorum);
  const counted = $derived(!['draft', 'convened', 'waiting', 'open'].includes(view.stage));
</script>

<header>
  <div class="top">
    {#if view.mode !== 'in_room'}<RecordingChip state={view.recorder.state} />{/if}
    <button onclick={onleave}><LogOut size={22} />{t('leave')}</button>
  </div>
  <h1>
    {#if current}
      <span class="number"
        >{t('item', { number: current.item.number, all: view.items.length })}</span
      >
      {current.item.title}
    {:else}
      <span class="number"
        >{say(view.minutes_agreed && view.stage === 'minutes' ? 'agreed' : view.stage)}.</span
      >
      {view.title}
    {/if}
  </h1>
  {#if counted}
    <p>
      <Users size={22} />
      <span>{t('present')} <b>{quorum.present}</b>, {t('need')} <b>{quorum.needed_now}</b></span>
      {#if quorum.present >= quorum.needed_now}
        <span class="ok"><Check size={22} />{t('enough')}</span>
      {:else}
        <span class="warn">
          <TriangleAlert size={22} />{t('missing', { count: quorum.needed_now - quorum.present })}
        </span>
      {/if}
    </p>
  {/if}
</header>

<style>
  header {
    display: flex;
    flex-direction: column;
    padding: 0 14px 6px;
  }
  .top {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 12px;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    margin: 0 -8px 0 auto;
    padding: 4px 8px;
    border: 0;
    background: none;
    font-weight: 500;
    font-size: 1.0625rem;
  }
  @media (max-width: 379px), (max-height: 30em) {
    .top {
      column-gap: 4px;
    }
    button {
      padding: 4px;
    }
    button :global(svg),
    p :global(svg) {
      display: none;
    }
  }
  h1 {
    font-size: 1.0625rem;
    font-weight: 600;
    letter-spacing: 0;
    line-height: 1.3;
  }
  .number {
    font-weight: 400;
    color: var(--ink-3);
  }
  p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 8px;
    font-size: 1rem;
  }
  .ok,
  .warn {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
  @media (min-width: 68.75em) and (min-height: 30.1em) {
    header {
      flex-direction: row;
      align-items: center;
      gap: 24px;
      padding: 8px 24px;
    }
    h1 {
      flex: 1;
      font-size: 1.1875rem;
    }
    .top {
      order: 1;
    }
  }
</style>
