<!-- Under a point that assigns work: the offer to enter it in the table of tasks. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import { newId, type EditedTask, type EditedText } from '$features/session/draft/editing';
  import { t } from '$texts/vi/draft-editor';
  import { untrackedTask } from './assignments';

  interface Props {
    text: EditedText;
    id: string;
    people: readonly { id: string; name: string }[];
    onadd: (task: EditedTask) => void;
  }
  let { text, id, people, onadd }: Props = $props();
  const part = $derived(text.parts.find((one) => one.id === id));
  const task = $derived(part && untrackedTask(part, text.tasks, people, Date.now()));
</script>

{#if task}
  <div>
    <p class="meta">{t('assigns')}</p>
    <Button small kind="quiet" onclick={() => onadd({ ...task, id: newId() })}>{t('track')}</Button>
  </div>
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
</style>
