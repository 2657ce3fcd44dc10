<!-- A draft's agenda: one row per item, between the opening and the closing, with the total. -->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { tick } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';
  import type { Member, SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { convene } from '$texts/vi/convene';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';
  import { moved, newItem, total, type Draft } from '$features/session/agenda';
  import AgendaRow from './AgendaRow.svelte';
  import { markedPieces } from './month-marks';

  interface Props {
    draft: Draft;
    stored: SessionDetail | null;
    people: Member[];
    onattach?: (item: string) => void;
  }
  let { draft = $bindable(), stored, people, onattach }: Props = $props();
  const t = texts(convene);
  thresholds.load();
  let announcement = $state('');
  /** The key of the one row that is unfolded. */
  let opened = $state('');
  const minutes = $derived(total(draft.lines));
  const LEAST: Partial<Record<Draft['kind'], string>> = {
    monthly: 'session.min_minutes',
    group: 'session.min_minutes',
    monthly_thematic: 'session.min_minutes_with_theme',
  };
  const least = $derived(Number(thresholds.valueOf(LEAST[draft.kind] ?? '')) || 0);
  const marks = $derived(
    draft.lines
      .flatMap((line) => [
        ...markedPieces(line, 'title', stored),
        ...markedPieces(line, 'motion', stored),
      ])
      .filter((piece) => piece.was).length,
  );

  async function move(at: number, by: number) {
    const line = draft.lines[at];
    draft.lines = moved(draft.lines, at, by);
    announcement = t('draft.item.moved', { title: line?.title ?? '', number: at + by + 1 });
    // The pressed button moved with its line: keep the keyboard on it.
    await tick();
    const row = document.getElementById(line?.key ?? '');
    const button = row?.querySelector<HTMLElement>(by < 0 ? '.up' : '.down');
    (button?.getAttribute('aria-disabled')
      ? row?.querySelector<HTMLElement>('textarea')
      : button
    )?.focus();
  }

  /** The row in hand, and the one whose place it would take. */
  let drag = $state<{ from: number; to: number }>();

  const dragging = (at: number): HTMLLiAttributes => ({
    class: drag?.to === at ? { above: at < drag.from, below: at > drag.from } : '',
    ondragstart({ target, currentTarget, dataTransfer }) {
      if (!(target instanceof Element && target.matches('.grip'))) return;
      // Not as text, which a field would take in.
      dataTransfer?.setData('application/x-agenda-item', String(at));
      dataTransfer?.setDragImage(currentTarget, 24, 24);
      drag = { from: at, to: at };
    },
    ondragover(event) {
      if (!drag) return;
      event.preventDefault();
      drag.to = at;
    },
    ondrop(event) {
      if (!drag) return;
      event.preventDefault();
      void move(drag.from, at - drag.from);
    },
    ondragend: () => (drag = undefined),
  });

  function unfold(key: string, open: boolean) {
    if (open || opened === key) opened = open ? key : '';
  }

  function remove(at: number) {
    announcement = t('draft.item.removed', { title: draft.lines[at]?.title ?? '' });
    draft.lines = draft.lines.filter((_, i) => i !== at);
  }

  async function add() {
    const line = newItem();
    draft.lines = [...draft.lines, line];
    // It opens, so that it can be declared secret before anything is typed.
    opened = line.key;
    await tick();
    document.getElementById(line.key)?.querySelector<HTMLElement>('textarea')?.focus();
  }
</script>

<section aria-label={t('draft.agenda')}>
  <div class="titles" aria-hidden="true">
    {#each ['number', 'title', 'kind', 'presenter', 'minutes', 'attached'] as const as column (column)}
      <b>{t(`draft.item.${column}`)}</b>
    {/each}
  </div>
  <p class="fixed">{t('draft.opening')}</p>
  <ol>
    {#each draft.lines as line, i (line.key)}
      <AgendaRow
        bind:line={() => line, (changed) => (draft.lines[i] = changed)}
        bind:open={() => opened === line.key, (open) => unfold(line.key, open)}
        number={i + 1}
        mode={draft.mode}
        {stored}
        {people}
        {onattach}
        dragging={dragging(i)}
      >
        <Button
          small
          kind="quiet"
          class="up"
          lock={false}
          quietReason
          blocked={i ? '' : t('draft.item.first')}
          onclick={() => move(i, -1)}
        >
          {#snippet icon()}<ArrowUp size={18} />{/snippet}
          {t('draft.item.up')}
        </Button>
        <Button
          small
          kind="quiet"
          class="down"
          lock={false}
          quietReason
          blocked={i < draft.lines.length - 1 ? '' : t('draft.item.last')}
          onclick={() => move(i, 1)}
        >
          {#snippet icon()}<ArrowDown size={18} />{/snippet}
          {t('draft.item.down')}
        </Button>
        <Button small kind="quiet" onclick={() => remove(i)}>
          {#snippet icon()}<Trash size={18} />{/snippet}
          {t('draft.item.remove')}
        </Button>
      </AgendaRow>
    {/each}
  </ol>
  <p class="fixed">{t('draft.closing')}</p>
  <p class="sr" role="status">{announcement}</p>
  <div class="foot">
    <Button small kind="quiet" onclick={add}>
      {#snippet icon()}<Plus size={20} />{/snippet}
      {t('draft.item.add')}
    </Button>
    {#if marks}<span class="meta">{t('draft.month.marks', { n: marks })}</span>{/if}
    <b class={['total', least > 0 && (minutes < least ? 'short' : 'enough')]} role="status">
      {t(!least ? 'draft.total' : minutes < least ? 'draft.short' : 'draft.enough', {
        minutes,
        least,
      })}
    </b>
  </div>
</section>

<style>
  section {
    --columns: 2.25rem minmax(0, 1fr) 9rem minmax(9rem, 15%) 5rem minmax(8rem, 22%) 44px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .titles {
    display: none;
  }
  .fixed {
    padding: 8px 12px;
    border-bottom: 1px solid var(--line);
    color: var(--ink-3);
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    padding-inline: 12px;
  }
  .foot > :global(button.button) {
    min-height: 44px;
    padding: 0;
    border: 0;
  }
  .total {
    margin-left: auto;
    padding-block: 8px;
  }
  .enough {
    color: var(--ok);
  }
  .short {
    color: var(--warn);
  }
  @media (min-width: 60em) {
    .titles {
      display: grid;
      grid-template-columns: var(--columns);
      gap: 10px;
      padding: 2px 12px;
    }
    .fixed {
      padding: 0 0 0 calc(2.25rem + 22px);
      background: var(--paper);
    }
  }
</style>
