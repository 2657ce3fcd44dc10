<!-- Edits a draft resolution or an item's text like a document. Every change assigns a new `value`;
     pass it through `filled` before sending it. -->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { tick, untrack, type Snippet } from 'svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-editor';
  import { MOST, newId } from '$features/session/draft/editing';
  import type {
    EditedPart,
    EditedTask,
    EditedText,
    PartKind,
    Rows,
  } from '$features/session/draft/editing';
  import { branch, indents, isFootnote, namesOf } from '$features/session/draft/tree';
  import { isUnread } from '$features/session/draft/unread';
  import Warnings from '$features/session/draft/Warnings.svelte';
  import type { OldSentences } from '../texts/old-sentences.svelte';
  import GrowingText from './GrowingText.svelte';
  import { citationNotes } from './numbering';
  import { pointReadings } from './point-readings.svelte';
  import * as tree from './restructuring';
  import TableEditor from './TableEditor.svelte';
  import TaskFields from './TaskFields.svelte';
  import TaskOffer from './TaskOffer.svelte';

  interface Props {
    session: string;
    /** An item's text has no title and no tasks, and the editor has fewer tools for it. */
    mode: 'resolution' | 'item-text';
    value: EditedText;
    /** Who can be given a task. */
    people?: readonly { id: string; name: string }[];
    /** Under a part or task, by its id, such as the comments on it. */
    beside?: Snippet<[string]>;
    /** Whether labels can be typed. A ballot does not list a changed label, so not in a session. */
    relabels?: boolean;
    /** The sentences to mark until they are touched. */
    old?: OldSentences;
  }
  let {
    session,
    mode,
    value = $bindable(),
    people = [],
    beside,
    relabels = false,
    old,
  }: Props = $props();
  const uid = $props.id();
  const KINDS: PartKind[] = ['section', 'point', 'paragraph'];
  const isResolution = $derived(mode === 'resolution');
  const names = $derived(namesOf(value.parts));
  const indent = $derived(indents(value.parts));
  const unread = $derived([...value.parts, ...value.tasks].filter(isUnread));
  const begun = untrack(() => $state.snapshot(value));
  const readings = untrack(() => (isResolution ? pointReadings(session, () => value) : null));
  /** The part that the tools act on. */
  let current = $state('');
  const partWithTools = $derived(value.parts.find(({ id }) => id === current) ?? value.parts[0]);
  let announcement = $state('');
  /** The last removal, with the text before it and the parts that it left. */
  let removed = $state.raw<{
    list: 'parts' | 'tasks';
    at: number;
    n: number;
    before: EditedText;
    left: string;
  } | null>(null);
  const outline = $derived(value.parts.map(({ id, parent, kind }) => [id, parent, kind]).join());

  const setParts = (parts: EditedPart[]) => (value = { ...value, parts });
  const change = (id: string, to: Partial<EditedPart>) =>
    setParts(value.parts.map((part) => (part.id === id ? { ...part, ...to } : part)));

  async function focus(at: number, cursor = 0) {
    await tick();
    const area = document.getElementById(`${uid}-${value.parts[at]?.id}`);
    if (!(area instanceof HTMLTextAreaElement)) return;
    area.focus();
    area.setSelectionRange(cursor, cursor);
  }

  async function track(task: EditedTask) {
    value = { ...value, tasks: [...value.tasks, task] };
    await tick();
    const fields = document.querySelector(`[data-task="${task.id}"]`);
    fields?.querySelector<HTMLElement>('textarea, select, input, button')?.focus();
  }

  function changeTask(changed: EditedTask) {
    const tasks = value.tasks.map((task) => (task.id === changed.id ? changed : task));
    value = { ...value, tasks };
  }

  const changeTable = (id: string, rows: Rows) =>
    change(id, {
      rows,
      text: rows.map((row) => row.map((cell) => cell.text).join(' | ')).join('\n'),
    });

  function add(parts: EditedPart[], from = 0) {
    const at = parts.findIndex((part, place) => part.id !== value.parts[place]?.id);
    setParts(parts);
    void focus(Math.max(at, from));
  }

  async function move(part: EditedPart, by: 1 | -1) {
    const pressed = document.activeElement;
    setParts(tree.moved(value.parts, part, by));
    await tick();
    announcement = t('moved', { name: names[value.parts.findIndex(({ id }) => id === part.id)]! });
    if (pressed instanceof HTMLElement) pressed.focus();
  }

  function remove(list: 'parts' | 'tasks', at: number) {
    const before = $state.snapshot(value);
    const row = before[list][at]!;
    const gone = list === 'parts' ? branch(before, row.id) : [];
    const tasks = before.tasks.filter((task) => task !== row);
    value = { ...before, parts: tree.without(before.parts, gone), tasks };
    const n = gone.slice(1).length;
    if (n || row.text.trim()) removed = { list, at, n, before, left: outline };
  }

  /** Keeps the words that were typed since. */
  function restore() {
    const { list, at, before } = removed!;
    const { parts, tasks } = value;
    const now = (was: EditedPart) => parts.find(({ id }) => id === was.id) ?? was;
    if (list === 'parts') setParts(before.parts.map((was) => ({ ...now(was), label: was.label })));
    else
      value = { ...value, tasks: [...tasks.slice(0, at), before.tasks[at]!, ...tasks.slice(at)] };
    removed = null;
  }

  /** Enter begins the next part, and Backspace in an empty one without sub-items removes it. */
  function typed(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }, at: number) {
    const [area, part] = [event.currentTarget, value.parts[at]!];
    if (event.isComposing || event.shiftKey) return;
    const empty = !area.value && value.parts[at + 1]?.parent !== part.id;
    if (event.key === 'Enter') {
      add(tree.split(value.parts, part, area.selectionEnd), at + 1);
    } else if (event.key === 'Backspace' && empty && at) {
      remove('parts', at);
      void focus(at - 1, value.parts[at - 1]!.text.length);
    } else return;
    event.preventDefault();
  }
</script>

{#snippet undo()}
  {#if removed?.left === outline}
    {const { list, at, n, before } = $derived(removed)}
    {const text = $derived(before[list][at]!.text.split(/\s+/, 6).join(' '))}
    <div class="removed" role="status">
      <span>{t(n ? 'removedWith' : 'removed', { text, n })}</span>
      <ToolButton onclick={restore}><Undo size={20} />{t('restore')}</ToolButton>
    </div>
  {/if}
{/snippet}

<!-- The tools follow their part for the keyboard, but are drawn in one place above the text, so
     that choosing a part moves nothing. Until one is chosen, they only hold that place. -->
{#snippet tools(part: EditedPart, at: number)}
  <div class="tools of-part" inert={part.id !== current}>
    <div class={['text-tools', { unused: part.rows || isFootnote(part) }]}>
      {#if isResolution}
        <select
          aria-label={t('kind')}
          value={part.kind}
          onchange={(event) =>
            setParts(tree.withKind(value.parts, part, event.currentTarget.value as PartKind))}
        >
          {#each KINDS as kind (kind)}<option value={kind}>{t(`kind.${kind}`)}</option>{/each}
        </select>
      {/if}
      {#if relabels}
        <label>
          {t('label')}
          <input
            value={part.label}
            maxlength={MOST.label}
            autocapitalize="off"
            oninput={(event) => change(part.id, { label: event.currentTarget.value })}
          />
        </label>
      {/if}
      <ToolButton onclick={() => add(tree.withChild(value.parts, part))}>
        <Plus size={20} />{t('addChild')}
      </ToolButton>
    </div>
    {#if isResolution}
      <ToolButton onclick={() => add(tree.withNext(value.parts, part))}>
        <Plus size={20} />{t('addBelow')}
      </ToolButton>
    {/if}
    <ToolButton onclick={() => move(part, -1)}>
      <ArrowUp size={20} /><span class="word">{t('up')}</span>
    </ToolButton>
    <ToolButton onclick={() => move(part, 1)}>
      <ArrowDown size={20} /><span class="word">{t('down')}</span>
    </ToolButton>
    <ToolButton onclick={() => remove('parts', at)}>
      <Trash size={20} /><span class="word">{t('remove')}</span>
    </ToolButton>
  </div>
{/snippet}

{#snippet notes(id: string)}
  <div class="notes">
    <Warnings sentences={citationNotes(id, begun, value)} />
    {#if unread.some((row) => row.id === id)}<Warnings sentences={[t('unread')]} />{/if}
    {#if readings?.value?.points[id]?.untracked && !value.tasks.some(({ part }) => part === id)}
      <TaskOffer part={id} onadd={track} />
    {/if}
  </div>
  {@render beside?.(id)}
{/snippet}

<!-- The tasks of a part, or with null those that have their own words. -->
{#snippet tasksOf(part: string | null)}
  {#each value.tasks as task, at (task.id)}
    {#if (task.part ?? null) === part}
      <TaskFields
        {task}
        number={at + 1}
        {people}
        stated={readings?.value?.points[part ?? '']}
        beside={notes}
        onchange={changeTask}
        onremove={() => remove('tasks', at)}
      />
    {/if}
  {/each}
{/snippet}

<div class="sheet">
  {#if isResolution}
    <div class="title">
      <GrowingText
        label={t('title')}
        placeholder={t('title')}
        most={MOST.title}
        bind:value={() => value.title, (title) => (value = { ...value, title })}
      />
    </div>
  {/if}
  {#each value.parts as part, at (part.id)}
    {#if removed?.list === 'parts' && removed.at === at}{@render undo()}{/if}
    <div
      class={['part', { current: current === part.id }]}
      style:--indent={indent.get(part.id)}
      onfocusin={() => (current = part.id)}
    >
      {#if part.rows}
        <TableEditor
          id="{uid}-{part.id}"
          name={names[at] ?? ''}
          rows={part.rows}
          tools={current === part.id}
          onchange={(rows) => changeTable(part.id, rows)}
        />
      {:else}
        <div class={['line', part.kind]}>
          {#if part.label}<b aria-hidden="true">{part.label}</b>{/if}
          <GrowingText
            id="{uid}-{part.id}"
            label={names[at] ?? ''}
            placeholder={t(`empty.${part.kind}`)}
            most={MOST.part}
            {old}
            bind:value={() => part.text, (text) => change(part.id, { text })}
            onkeydown={(event) => typed(event, at)}
          />
        </div>
      {/if}
      {@render notes(part.id)}
      {@render tasksOf(part.id)}
    </div>
    {#if part.id === partWithTools?.id}{@render tools(part, at)}{/if}
  {/each}
  {#if removed?.list === 'parts' && removed.at >= value.parts.length}{@render undo()}{/if}
  {#if isResolution}
    <div class="tools">
      <ToolButton onclick={() => add(tree.withLast(value.parts, 'point'))}>
        <Plus size={20} />{t('addPoint')}
      </ToolButton>
      <ToolButton onclick={() => add(tree.withLast(value.parts, 'section'))}>
        <Plus size={20} />{t('addSection')}
      </ToolButton>
    </div>
    {#if value.tasks.some(({ part }) => !part)}<h2>{t('tasks')}</h2>{/if}
    {@render tasksOf(null)}
    <div>
      <ToolButton onclick={() => track({ id: newId(), person: null, text: '', due: null })}>
        <Plus size={20} />{t('addTask')}
      </ToolButton>
    </div>
  {/if}
  {#if removed?.list === 'tasks'}{@render undo()}{/if}
  <p class="sr" role="status">{announcement}</p>
</div>

<style>
  .sheet {
    container-type: inline-size;
    position: relative;
    display: flex;
    flex-direction: column;
    line-height: 1.45;
  }
  .title {
    font-size: 1.375rem;
    font-weight: 700;
  }
  h2 {
    padding: 16px 8px 8px;
    font-size: 1.125rem;
    font-weight: 700;
  }
  .notes {
    padding: 0 8px;
  }
  .part {
    margin-left: calc(var(--indent) * 0.8em);
    border-radius: var(--r-control);
  }
  .current {
    background: var(--sunken);
  }
  .line {
    display: flex;
  }
  .line > b {
    min-width: 1.7em;
    max-width: 40%;
    padding: 10px 0 0 8px;
    font-weight: 700;
  }
  .section {
    font-weight: 700;
  }
  .tools,
  .removed {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
  }
  .of-part {
    position: sticky;
    top: var(--tools-top, 0);
    z-index: 1;
    order: -1;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .of-part[inert] > :global(*) {
    opacity: 0.4;
  }
  .text-tools {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
  }
  .unused {
    visibility: hidden;
  }
  /* The browser scrolls a field that gets the focus clear of the tools. */
  .sheet :global(textarea) {
    scroll-margin-top: 10rem;
  }
  @container (max-width: 30rem) {
    /* A task needs the room, and the tools do not act on it. */
    .sheet:has(:global(.task:focus-within)) .of-part {
      position: static;
    }
    .word {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  /* With large letters on a phone, the tools would cover most of the screen. */
  @container (max-width: 16rem) {
    .of-part {
      position: static;
    }
  }
  .removed span {
    padding: 0 8px;
    font-size: 1rem;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  label,
  select {
    max-width: 100%;
    min-height: 48px;
    padding: 0 8px;
    border: 0;
    background: none;
    font-size: 1rem;
    font-weight: 600;
  }
  input {
    width: 5em;
    min-height: 48px;
    padding: 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  option {
    background: var(--surface);
  }
</style>
