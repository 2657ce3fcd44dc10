<!-- One task in the editor. What its point states is shown, and is changed in the point's words. -->
<script lang="ts">
  import Trash from '@lucide/svelte/icons/trash-2';
  import type { Snippet } from 'svelte';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { dayInWords } from '$lib/ui/date-input';
  import DateField from '$lib/ui/DateField.svelte';
  import Select from '$lib/ui/Select.svelte';
  import ToolButton from '$lib/ui/ToolButton.svelte';
  import { MOST, type EditedTask } from '$features/session/draft/editing';
  import Warnings from '$features/session/draft/Warnings.svelte';
  import { t } from '$texts/vi/draft-editor';
  import GrowingText from './GrowingText.svelte';
  import type { PointReading } from './point-readings.svelte';

  interface Props {
    task: EditedTask;
    number: number;
    people: readonly { id: string; name: string }[];
    stated?: PointReading;
    onchange: (task: EditedTask) => void;
    onremove: () => void;
    beside?: Snippet<[string]>;
  }
  let { task, number, people, stated, onchange, onremove, beside }: Props = $props();
  const uid = $props.id();
  const name = $derived(t('task', { number }));
  const options = $derived(people.map(({ id, name }) => ({ value: id, label: name })));
  const statedName = $derived(people.find(({ id }) => id === stated?.person)?.name);
  const isTracked = $derived((stated?.person ?? task.person) && (stated?.due ?? task.due));

  function change(to: Partial<EditedTask>) {
    onchange({ ...task, ...to });
  }
</script>

<div class="task" role="group" tabindex="-1" aria-label={name} data-task={task.id}>
  {#if !task.part}
    <GrowingText
      id="{uid}-{task.id}"
      label={name}
      placeholder={name}
      most={MOST.task}
      bind:value={() => task.text, (text) => change({ text })}
    />
  {/if}
  {#if task.unsettled}
    <div class="inset"><Warnings sentences={[t(task.part ? 'unsettled' : 'unsettledRow')]} /></div>
  {/if}
  <div class="pair inset">
    {#if statedName}
      <p>{t('person')}: <b>{statedName}</b></p>
    {:else}
      <Select
        label={t('person')}
        empty={t('nobody')}
        {options}
        bind:value={() => task.person ?? '', (id) => change({ person: id || null })}
      />
    {/if}
    {#if stated?.due}
      <p>{t('due')}: <b>{day(stated.due)}</b></p>
    {:else}
      <DateField
        label={t('due')}
        hint={dayInWords(task.due ?? '')}
        bind:value={() => task.due ?? '', (due) => change({ due: due || null })}
      />
    {/if}
  </div>
  {#if statedName || stated?.due}<p class="meta inset">{t('stated')}</p>{/if}
  {#if (task.text || task.part) && !isTracked}<p class="meta inset">{t('untracked')}</p>{/if}
  {@render beside?.(task.id)}
  <div class="buttons inset">
    {#if task.unsettled}
      <Button small onclick={() => change({ unsettled: null })}>{t('settle')}</Button>
    {/if}
    <div class="remove">
      <ToolButton onclick={onremove}><Trash size={20} />{t('removeTask', { number })}</ToolButton>
    </div>
  </div>
</div>

<style>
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
  .inset {
    padding: 0 8px;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px;
  }
  /* At the far end, so that it never takes the place of the button beside it. */
  .remove {
    margin-left: auto;
  }
</style>
