<!-- The form of a draft: title, time, place, mode and agenda. -->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { tick, untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post, put, ApiError } from '$lib/api/client';
  import type { SessionBody, SessionDetail } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { convene } from '$texts/vi/convene';
  import DecisionSelect from '../console/DecisionSelect.svelte';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';
  import { inWords, localTime, toIso } from '$lib/ui/date-input';
  import {
    bodyOf,
    draftOf,
    itemsOf,
    missing,
    moved,
    newItem,
    retitled,
    total,
    type Draft,
    type Missing,
  } from '$features/session/agenda';
  import { t as k } from '$texts/vi/kinds';
  import Declare from './Declare.svelte';
  import { describeChange } from './draft-changes';
  import Kind from './Kind.svelte';

  interface Props {
    cell: string;
    /** The stored draft, or what a new one starts from. */
    from: SessionDetail | Draft;
    save: (body: SessionBody) => Promise<SessionDetail | void>;
    reload?: () => Promise<SessionDetail>;
    /** Unsaved changes exist. */
    dirty?: boolean;
  }
  let { cell, from, save, reload, dirty = $bindable(false) }: Props = $props();
  const t = texts(convene);
  thresholds.load();

  const edit = new Edit(
    untrack(() => from),
    {
      formOf: (one) => ('id' in one ? draftOf(one) : one),
      reload: () => reload?.(),
      describe: describeChange,
      // The first participant of a group presides, so their order has a meaning.
      whole: ['participants'],
    },
  );
  const draft = $derived(edit.form);
  let wrong = $state<Missing | null>(null);
  const action = new Action();
  let announcement = $state('');
  /** The line that may not be held this way, and the draft in one room that takes such lines. */
  let barred = $state('');
  let apart = $state.raw<SessionDetail | null>(null);
  const barredAt = $derived(draft.lines.findIndex((line) => line.key === barred));
  const minutes = $derived(total(draft.lines));
  const LEAST: Partial<Record<Draft['kind'], string>> = {
    monthly: 'session.min_minutes',
    group: 'session.min_minutes',
    monthly_thematic: 'session.min_minutes_with_theme',
  };
  const least = $derived(Number(thresholds.valueOf(LEAST[draft.kind] ?? '')) || 0);

  $effect(() => {
    dirty = edit.dirty;
  });
  $effect(() => {
    const newest = from;
    untrack(() => edit.follow(newest));
  });

  const kinds = (['report', 'discussion', 'vote', 'other'] as const).map((value) => ({
    value,
    label: t(`draft.item.kind.${value}`),
  }));
  const modes = (['hybrid', 'online', 'in_room'] as const).map((value) => ({
    value,
    label: t(`draft.mode.${value}`),
  }));

  /** The last whole date: while one is typed, there is none. */
  let dated = untrack(() => draft.starts);
  $effect(() => {
    dated = draft.starts || dated;
  });
  function appoint(starts: string) {
    draft.starts = starts;
    if (!starts) return;
    draft.title = retitled(
      untrack(() => draft.title),
      dated,
      starts,
    );
    dated = starts;
  }

  async function move(at: number, by: number) {
    const line = draft.lines[at];
    draft.lines = moved(draft.lines, at, by);
    announcement = t('draft.item.moved', { title: line?.title ?? '', number: at + by + 1 });
    // The pressed button moved with its line: keep the keyboard on it.
    await tick();
    const row = document.getElementById(line?.key ?? '');
    const button = row?.querySelector<HTMLElement>(by < 0 ? '.up' : '.down');
    (button?.getAttribute('aria-disabled')
      ? row?.querySelector<HTMLElement>('input')
      : button
    )?.focus();
  }

  function remove(at: number) {
    announcement = t('draft.item.removed', { title: draft.lines[at]?.title ?? '' });
    draft.lines = draft.lines.filter((_, i) => i !== at);
  }

  async function add() {
    const line = newItem();
    draft.lines = [...draft.lines, line];
    await tick();
    document.getElementById(line.key)?.querySelector<HTMLElement>('input')?.focus();
  }

  async function setApart() {
    const stored = apart && (await get(`/api/sessions/${apart.id}`));
    const body = bodyOf(
      {
        ...draft,
        title: k('apart.title'),
        starts: localTime(new Date(Date.parse(toIso(draft.starts)) + 86_400_000)),
        mode: 'in_room',
        kind: draft.kind === 'committee' ? 'committee' : 'extraordinary',
        lines: [...(stored ? itemsOf(stored) : []), draft.lines[barredAt]!],
      },
      stored,
    );
    apart = await (apart
      ? put(`/api/sessions/${apart.id}`, body)
      : post(`/api/cells/${cell}/sessions`, body));
    remove(barredAt);
  }

  const saveDraft = () => edit.save((form, read) => save(bodyOf(form, 'id' in read ? read : null)));

  async function submit(act = saveDraft) {
    wrong = missing(draft);
    action.error = '';
    if (wrong) return;
    await action.run(() =>
      act().catch((error: unknown) => {
        const number =
          error instanceof ApiError && error.code === 'item_barred' && error.params?.number;
        barred = (number && draft.lines[Number(number) - 1]?.key) || '';
        throw error;
      }),
    );
  }
</script>

<Unsaved when={() => dirty && !action.busy} />
<form
  novalidate
  onsubmit={(event) => {
    event.preventDefault();
    void submit();
  }}
>
  <Kind {cell} bind:draft={edit.form} />
  <Field
    label={t('draft.name')}
    bind:value={draft.title}
    maxlength={200}
    error={wrong === 'title' ? t('draft.missing.title') : ''}
  />
  <CharacterNotice text={draft.title} />
  <div class="pair">
    <DateField
      label={t('draft.starts')}
      hint={inWords(draft.starts)}
      hour
      bind:value={() => draft.starts, appoint}
      error={wrong === 'starts' ? t('draft.missing.starts') : ''}
    />
    <Select label={t('draft.mode')} bind:value={draft.mode} options={modes} />
  </div>
  <Field
    label={t('draft.place')}
    hint={t('draft.place.hint')}
    bind:value={draft.place}
    maxlength={200}
    error={wrong === 'place' ? t('draft.missing.place') : ''}
  />
  <CharacterNotice text={draft.place} />
  <div class="head">
    <h2>{t('draft.agenda')}</h2>
    <span class={minutes < least ? 'warn' : 'meta'} role="status">
      {t('draft.total', { minutes })}{#if minutes < least}. {t('draft.short', { least })}{/if}
    </span>
  </div>
  <ol>
    {#each draft.lines as line, i (line.key)}
      <li id={line.key}>
        <div class="row">
          <b>{t('draft.item', { number: i + 1 })}</b>
          <div class="moves">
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
          </div>
        </div>
        <Declare what="item" bind:value={line.content} />
        {#if line.content !== 'state_secret'}
          <Field label={t('draft.item.title')} bind:value={line.title} maxlength={300} />
          <CharacterNotice text={line.title} />
        {/if}
        <div class="pair">
          <Select label={t('draft.item.kind')} bind:value={line.kind} options={kinds} />
          <Field
            label={t('draft.item.minutes')}
            type="number"
            min="1"
            max="480"
            inputmode="numeric"
            bind:value={() => line.minutes, (value) => (line.minutes = String(value ?? ''))}
          />
        </div>
        {#if line.kind === 'vote'}
          {#if line.content !== 'state_secret'}
            <Field
              label={t('draft.item.motion')}
              bind:value={line.motion}
              rows={2}
              maxlength={2000}
            />
            <CharacterNotice text={line.motion} />
          {/if}
          <DecisionSelect
            bind:value={line.decision}
            text={line.content === 'state_secret' ? '' : `${line.title}. ${line.motion}`}
            mode={draft.mode}
          />
        {/if}
      </li>
    {/each}
  </ol>
  <p class="sr" role="status">{announcement}</p>
  <div>
    <Button small onclick={add}>
      {#snippet icon()}<Plus size={20} />{/snippet}
      {t('draft.item.add')}
    </Button>
  </div>
  {#if wrong === 'items' || wrong === 'motion'}
    <p class="warn" role="alert">{t(`draft.missing.${wrong}`)}</p>
  {/if}
  <OthersChanges {edit} />
  <ErrorText text={action.error} />
  {#if action.error && barredAt >= 0}
    <div>
      <Button busy={action.busy} onclick={() => submit(setApart)}
        >{k('apart.act', { number: barredAt + 1 })}</Button
      >
    </div>
  {:else if apart}
    <p role="status">{k('apart.done')}</p>
  {/if}
  <div class="foot">
    {#if dirty}<span class="meta">{t('draft.unsaved')}</span>{/if}
    <Button kind={dirty ? 'primary' : 'second'} type="submit" busy={action.busy}
      >{t('draft.save')}</Button
    >
  </div>
</form>

<style>
  form,
  ol {
    display: flex;
    flex-direction: column;
    gap: 16px;
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
    align-items: end;
    gap: 16px;
  }
  .head,
  .row,
  .moves,
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 12px;
  }
  .foot {
    justify-content: flex-end;
  }
  .moves {
    justify-content: flex-start;
  }
  li {
    display: flex;
    flex-direction: column;
    gap: 12px;
    padding: 14px 18px 18px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
