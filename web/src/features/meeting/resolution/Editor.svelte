<!-- Edits a draft resolution like a document. Every change assigns a new `value`; pass it through
     `filled` before sending it. -->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { tick, type Snippet } from 'svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-editor';
  import { moved } from '$features/session/agenda';
  import { MOST, newId, numbered, split } from '$features/session/draft/editing';
  import type { EditedPart, EditedText, PartKind } from '$features/session/draft/editing';
  import GrowingText from './GrowingText.svelte';
  import TaskEditor from './TaskEditor.svelte';

  interface Props {
    value: EditedText;
    /** Who can be given a task. */
    people: readonly { id: string; name: string }[];
    /** Under a part or task, by its id, such as the comments on it. */
    beside?: Snippet<[string]>;
  }
  let { value = $bindable(), people, beside }: Props = $props();
  const uid = $props.id();
  const KINDS: PartKind[] = ['section', 'point', 'paragraph'];
  const names = $derived(numbered(value.parts));
  /** The part whose tools are shown. */
  let current = $state('');
  let announcement = $state('');
  let removed = $state.raw<{ list: 'parts' | 'tasks'; at: number; row: { text: string } } | null>(
    null,
  );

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

  function add(kind: PartKind, at = value.parts.length) {
    const { parts } = value;
    setParts([...parts.slice(0, at), { id: newId(), kind, text: '' }, ...parts.slice(at)]);
    void focus(at);
  }

  async function move(at: number, by: number) {
    const pressed = document.activeElement;
    setParts(moved(value.parts, at, by));
    await tick();
    announcement = t('moved', { name: (names[at + by] ?? names[at])!.name });
    if (pressed instanceof HTMLElement) pressed.focus();
  }

  function remove(list: 'parts' | 'tasks', at: number) {
    const row = value[list][at]!;
    if (row.text.trim()) removed = { list, at, row };
    value = { ...value, [list]: value[list].filter((_, place) => place !== at) };
  }

  function restore() {
    const { list, at, row } = removed!;
    value = { ...value, [list]: [...value[list].slice(0, at), row, ...value[list].slice(at)] };
    removed = null;
  }

  /** Enter begins the next part, and Backspace in an empty one removes it. */
  function typed(event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }, at: number) {
    const area = event.currentTarget;
    if (event.isComposing || event.shiftKey) return;
    if (event.key === 'Enter') {
      setParts(split(value.parts, at, area.selectionEnd));
      void focus(at + 1);
    } else if (event.key === 'Backspace' && !area.value && at) {
      remove('parts', at);
      void focus(at - 1, value.parts[at - 1]!.text.length);
    } else return;
    event.preventDefault();
  }
</script>

{#snippet undo()}
  <div class="removed" role="status">
    <span>{t('removed', { text: removed!.row.text.split(/\s+/, 6).join(' ') })}</span>
    <ToolButton onclick={restore}><Undo size={20} />{t('restore')}</ToolButton>
  </div>
{/snippet}

<div class="sheet">
  <div class="title">
    <GrowingText
      label={t('title')}
      placeholder={t('title')}
      most={MOST.title}
      bind:value={() => value.title, (title) => (value = { ...value, title })}
    />
  </div>
  {#each value.parts as part, at (part.id)}
    {#if removed?.list === 'parts' && removed.at === at}{@render undo()}{/if}
    <div class={['part', { current: current === part.id }]} onfocusin={() => (current = part.id)}>
      <div class={['line', part.kind]}>
        {#if names[at]?.label}<b aria-hidden="true">{names[at].label}</b>{/if}
        <GrowingText
          id="{uid}-{part.id}"
          label={names[at]?.name ?? ''}
          placeholder={t(`empty.${part.kind}`)}
          most={MOST.part}
          bind:value={() => part.text, (text) => change(part.id, { text })}
          onkeydown={(event) => typed(event, at)}
        />
      </div>
      {#if current === part.id}
        <div class="tools">
          <select
            aria-label={t('kind')}
            value={part.kind}
            onchange={(event) => change(part.id, { kind: event.currentTarget.value as PartKind })}
          >
            {#each KINDS as kind (kind)}<option value={kind}>{t(`kind.${kind}`)}</option>{/each}
          </select>
          <ToolButton onclick={() => add('point', at + 1)}>
            <Plus size={20} />{t('addBelow')}
          </ToolButton>
          <ToolButton onclick={() => move(at, -1)}><ArrowUp size={20} />{t('up')}</ToolButton>
          <ToolButton onclick={() => move(at, 1)}><ArrowDown size={20} />{t('down')}</ToolButton>
          <ToolButton onclick={() => remove('parts', at)}>
            <Trash size={20} />{t('remove')}
          </ToolButton>
        </div>
      {/if}
      {@render beside?.(part.id)}
    </div>
  {/each}
  {#if removed?.list === 'parts' && removed.at >= value.parts.length}{@render undo()}{/if}
  <div class="tools">
    <ToolButton onclick={() => add('point')}><Plus size={20} />{t('addPoint')}</ToolButton>
    <ToolButton onclick={() => add('section')}><Plus size={20} />{t('addSection')}</ToolButton>
  </div>
  <TaskEditor
    tasks={value.tasks}
    {people}
    {beside}
    onchange={(tasks) => (value = { ...value, tasks })}
    onremove={(at) => remove('tasks', at)}
  />
  {#if removed?.list === 'tasks'}{@render undo()}{/if}
  <p class="sr" role="status">{announcement}</p>
</div>

<style>
  .sheet {
    position: relative;
    display: flex;
    flex-direction: column;
    line-height: 1.45;
  }
  .title {
    font-size: 1.375rem;
    font-weight: 700;
  }
  .part {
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
  .removed span {
    padding: 0 8px;
    font-size: 1rem;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  select {
    max-width: 100%;
    min-height: 48px;
    padding: 0 8px;
    border: 0;
    background: none;
    font-size: 1rem;
    font-weight: 600;
  }
  option {
    background: var(--surface);
  }
</style>
