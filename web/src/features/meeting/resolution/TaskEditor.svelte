<!-- The table of tasks of a draft resolution: what, who and by when. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { tick, type Snippet } from 'svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Select from '$lib/ui/Select.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { t } from '$texts/vi/draft-editor';
  import { dayInWords } from '$lib/ui/date-input';
  import { MOST, newId, type EditedTask } from '$features/session/draft/editing';
  import GrowingText from './GrowingText.svelte';

  interface Props {
    tasks: readonly EditedTask[];
    people: readonly { id: string; name: string }[];
    onchange: (tasks: EditedTask[]) => void;
    onremove: (at: number) => void;
    beside?: Snippet<[string]>;
  }
  let { tasks, people, onchange, onremove, beside }: Props = $props();
  const uid = $props.id();
  const options = $derived(people.map(({ id, name }) => ({ value: id, label: name })));

  const change = (id: string, to: Partial<EditedTask>) =>
    onchange(tasks.map((task) => (task.id === id ? { ...task, ...to } : task)));

  async function add() {
    const id = newId();
    onchange([...tasks, { id, person: null, text: '', due: null }]);
    await tick();
    document.getElementById(`${uid}-${id}`)?.focus();
  }
</script>

{#if tasks.length}<h2>{t('tasks')}</h2>{/if}
{#each tasks as task, at (task.id)}
  {const name = $derived(t('task', { number: at + 1 }))}
  <div class="task" role="group" aria-label={name}>
    <GrowingText
      id="{uid}-{task.id}"
      label={name}
      placeholder={name}
      most={MOST.task}
      bind:value={() => task.text, (text) => change(task.id, { text })}
    />
    <div class="pair">
      <Select
        label={t('person')}
        empty={t('nobody')}
        {options}
        bind:value={() => task.person ?? '', (id) => change(task.id, { person: id || null })}
      />
      <DateField
        label={t('due')}
        hint={dayInWords(task.due ?? '')}
        bind:value={() => task.due ?? '', (due) => change(task.id, { due: due || null })}
      />
    </div>
    {#if task.text && !(task.person && task.due)}<p class="meta">{t('untracked')}</p>{/if}
    {@render beside?.(task.id)}
    <div>
      <ToolButton onclick={() => onremove(at)}>
        <Trash size={20} />{t('removeTask', { number: at + 1 })}
      </ToolButton>
    </div>
  </div>
{/each}
<div><ToolButton onclick={add}><Plus size={20} />{t('addTask')}</ToolButton></div>

<style>
  h2 {
    padding: 16px 8px 8px;
    font-size: 1.125rem;
    font-weight: 700;
  }
  .task {
    display: flex;
    flex-direction: column;
    gap: 4px;
    padding: 4px 0;
    border-top: 1px solid var(--line);
  }
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(220px, 100%), 1fr));
    align-items: end;
    gap: 8px 16px;
    font-size: 1rem;
  }
  .pair,
  .meta {
    padding: 0 8px;
  }
</style>
