<!-- The agenda with its times: done, now, postponed, planned; acts of an item unfold below it. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import CirclePlay from '@lucide/svelte/icons/circle-play';
  import Clock from '@lucide/svelte/icons/clock';
  import Undo from '@lucide/svelte/icons/undo-2';
  import Vote from '@lucide/svelte/icons/vote';
  import type { ItemState } from '$lib/api/types';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { t } from '$texts/vi/chair';
  import { expectedEnd, inOrder } from '$features/session/console/clock';
  import type { ConsoleController } from '$features/session/console/controller.svelte';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';
  import { isOver } from '$features/session/sessions';
  import { labelsOf } from './labels';

  let { controller }: { controller: ConsoleController } = $props();
  let unfolded = $state('');
  const items = $derived(inOrder(controller.view.items));
  const telephones = $derived(controller.view.telephones);
  const end = $derived(expectedEnd(controller.view, controller.now));
  const over = $derived(isOver(controller.view));

  const back = $derived(controller.view.next.others.find((act) => act.code === 'previous_item'));

  const startOf = (state: ItemState) =>
    state.state === 'done' || state.state === 'current'
      ? (state.started_at ?? state.expected_at)
      : state.expected_at;

  function needs(state: ItemState): string {
    if (state.item.kind !== 'vote') return '';
    const threshold = thresholds.of(state.item.decision)?.threshold;
    if (threshold === 'more_than_half') return t('agenda.half');
    if (threshold === 'at_least_two_thirds') return t('agenda.two_thirds');
    return '';
  }

  const voting = (state: ItemState) =>
    controller.view.motion?.item_id === state.item.id && controller.view.motion.state === 'open';

  function current(state: ItemState): string {
    if (voting(state)) return t('agenda.voting');
    const what = needs(state);
    return what ? t('agenda.current.needs', { needs: what }) : t('agenda.current');
  }

  function planned(state: ItemState): string {
    const what = needs(state);
    const { minutes } = state.item;
    return what
      ? t('agenda.planned.needs', { minutes, needs: what })
      : t('agenda.planned', { minutes });
  }

  function actsOf(state: ItemState): { command: string; label: string }[] {
    const found: { command: string; label: string }[] = [];
    const now = state.state === 'current';
    if (!now && state.state !== 'done' && controller.may('start-item')) {
      found.push({ command: 'start-item', label: t('agenda.start') });
    } else if (!now && state.state !== 'waiting' && controller.may('reopen-item')) {
      found.push({ command: 'reopen-item', label: t('agenda.reopen') });
    }
    if (now && controller.may('finish-item')) {
      found.push({ command: 'finish-item', label: t('agenda.finish') });
    }
    if (state.state !== 'done' && state.state !== 'postponed' && controller.may('postpone-item')) {
      found.push({ command: 'postpone-item', label: t('agenda.postpone') });
    }
    return found;
  }
</script>

<div class="column">
  {#if back}
    <div class="back">
      <Button small kind="quiet" onclick={() => controller.press(back)}>
        {labelsOf(controller, back).button}
      </Button>
    </div>
  {/if}
  <ol>
    {#each items as state (state.item.id)}
      {const acts = $derived(actsOf(state))}
      {const open = $derived(unfolded === state.item.id)}
      <li class={state.state} aria-current={state.state === 'current' ? 'step' : undefined}>
        <span class="time">{clock(startOf(state))}</span>
        <div class="what">
          {#if acts.length}
            <button
              class="title"
              aria-expanded={open}
              onclick={() => (unfolded = open ? '' : state.item.id)}
            >
              {state.item.label}. {state.item.title}&nbsp;<ChevronDown size={18} />
            </button>
          {:else}
            <p class="title">{state.item.label}. {state.item.title}</p>
          {/if}
          <p class="state">
            {#if state.state === 'done'}
              <Check size={20} class="ok" />
              {t('agenda.done', { minutes: Math.max(1, Math.round(state.seconds / 60)) })}
            {:else if state.state === 'current'}
              {#if voting(state)}<Vote size={18} />{:else}<CirclePlay size={18} />{/if}
              <b>{current(state)}</b>
            {:else if state.state === 'postponed'}
              <span class="warn">
                <Undo size={18} />{t('agenda.postponed', { why: state.postponed_why })}
              </span>
            {:else}
              {planned(state)}
            {/if}
          </p>
          {#if state.state !== 'done' && telephones?.calls.length && telephones.barred_items.includes(state.item.id)}
            <p class="state">{t('agenda.no_telephone', { n: telephones.present_on_hold })}</p>
          {/if}
          {#if open && acts.length}
            <div
              class="acts"
              role="group"
              aria-label={t('agenda.actions', { number: state.item.label })}
            >
              {#each acts as act (act.command)}
                <Button
                  small
                  kind="quiet"
                  onclick={() => controller.do(act.command, { item: state.item.id })}
                >
                  {act.label}
                </Button>
              {/each}
            </div>
          {/if}
        </div>
      </li>
    {/each}
  </ol>
  {#if !over}
    <footer>
      <Clock size={22} />
      <span>
        {t('agenda.end')} <b>{clock(end.at)}</b>,
        {#if end.lateMinutes >= 5}
          {t('agenda.late', { minutes: end.lateMinutes })}
        {:else if end.lateMinutes <= -5}
          {t('agenda.early', { minutes: -end.lateMinutes })}
        {:else}
          {t('agenda.on_time')}
        {/if}
      </span>
    </footer>
  {/if}
</div>

<style>
  .back {
    padding: 8px 20px;
  }
  .column {
    display: flex;
    flex-direction: column;
    flex: 1 0 auto;
    background: var(--surface);
  }
  footer {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 10px;
    min-height: 46px;
    padding: 8px 20px;
  }
  ol {
    flex: 1;
  }
  li {
    display: flex;
    gap: 16px;
    padding: 8px 18px 8px 20px;
    border-bottom: 1px solid var(--line);
  }
  li:last-child {
    border-bottom: 0;
  }
  .current {
    padding-left: 15px;
    border-left: 5px solid var(--red);
    background: var(--sunken);
  }
  .time {
    width: 52px;
    flex: none;
    font-size: 1.0625rem;
    font-weight: 600;
    line-height: 1.5;
    color: var(--ink-3);
  }
  .current .time {
    color: var(--ink);
  }
  .what {
    flex: 1;
    min-width: 0;
  }
  .title {
    font-size: 1.125rem;
    line-height: 1.33;
  }
  button.title {
    display: block;
    width: 100%;
    /* The row is taller than the words: all of it is the target. */
    margin: -12px -10px -12px 0;
    padding: 12px 10px 12px 0;
    border: 0;
    border-radius: var(--r-chip);
    background: none;
    text-align: left;
    color: inherit;
  }
  button.title :global(svg) {
    margin-right: -18px;
    vertical-align: -3px;
    color: var(--ink-3);
    transition: rotate var(--fade);
  }
  button.title[aria-expanded='true'] :global(svg) {
    rotate: 180deg;
  }
  .current .title {
    font-weight: 700;
  }
  .waiting .title,
  .done .title {
    color: var(--ink-2);
  }
  .state {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding-top: 2px;
    font-size: 1rem;
    line-height: 1.4;
    color: var(--ink-3);
  }
  .current .state {
    color: var(--ink);
  }
  .state :global(.ok) {
    color: var(--ok);
  }
  .warn {
    display: inline-flex;
    gap: 8px;
    font-weight: 600;
    color: var(--warn);
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    padding: 10px 0 4px;
  }
  footer {
    justify-content: flex-start;
    border-top: 1px solid var(--line);
    font-size: 1.0625rem;
    color: var(--ink-2);
  }
  footer b {
    color: var(--ink);
  }
</style>
