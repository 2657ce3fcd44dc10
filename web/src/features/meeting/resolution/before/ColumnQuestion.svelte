<!-- Asks which column of an imported table holds the tasks' assignees or deadlines. -->
<script lang="ts">
  import { t } from '$texts/vi/draft-before';
  import type { EditedTask } from '$features/session/draft/editing';
  import type { Question } from './imported';

  interface Props {
    question: Question;
    tasks: readonly EditedTask[];
    onanswer: (option: number) => void;
  }
  let { question, tasks, onanswer }: Props = $props();
  const name = $props.id();
  const { field, options, chosen } = $derived(question);
  const asked = $derived(
    tasks.flatMap(({ id }, at) => (id in options[0]!.values ? [{ id, number: at + 1 }] : [])),
  );
  const numbers = $derived([...new Set([asked[0]?.number, asked.at(-1)?.number])].join('–'));
</script>

{#if asked.length}
  <fieldset>
    <legend>{t(`ask.${field}`, { numbers })}</legend>
    {#each options as { heading, example }, at (at)}
      <label>
        <input type="radio" {name} checked={at === chosen} onchange={() => onanswer(at)} />
        <span>
          {heading}
          {#if example}<span class="meta">({example})</span>{/if}
        </span>
      </label>
    {/each}
    {#if chosen === undefined}
      <p>{t('ask.open')}</p>
    {:else}
      {#each asked as { id, number } (id)}
        {const note = $derived(options[chosen]?.values[id]?.note)}
        {#if note}<p>{t('ask.note', { number, note })}</p>{/if}
      {/each}
    {/if}
  </fieldset>
{/if}

<style>
  fieldset {
    min-width: 0;
    margin: 12px 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    font-weight: 600;
  }
  label {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 48px;
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--ink);
  }
</style>
