<!-- One legal question: what its answer rests on, and the control that changes it. -->
<script lang="ts">
  import { lookUp } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { admin } from '$texts/vi/admin';
  import { t } from '$texts/vi/rulings';
  import { answerInWords, itemsOf, withItems, type Question } from './questions';
  import { retentionWarning } from './retention-warning';

  interface Props {
    question: Question;
    number: number;
    value: string;
    onanswer: (value: string) => void;
  }
  let { question, number, value, onanswer }: Props = $props();
  const id = $props.id();
  const { rule, text, choices, cost } = $derived(question);
  const changed = $derived(value !== rule.value);
  const coming = $derived(rule.rulings.findLast((ruling) => ruling.coming));
  const warning = $derived(retentionWarning(rule, value));
  let choosing = $state(false);
</script>

<li class={{ changed, wide: cost }}>
  <span class="number">{number}</span>
  <div class="text">
    <b {id}>{text}</b>
    <p>
      {cost}
      {#if rule.open_to === 'several'}{t('question.list', {
          items: answerInWords(question, value),
        })}{/if}
      {#if changed}
        <strong>{t('question.changed', { value: rule.words })}</strong>
      {:else if coming}
        {t('question.coming', { day: day(coming.effective_from), value: coming.words })}
      {:else if rule.unconfirmed}
        {t('question.unconfirmed', { basis: lookUp(admin, `confidence.${rule.confidence}`) ?? '' })}
      {:else}
        {t('question.source', { source: rule.source })}
      {/if}
      {#if rule.limit}{t('limit', { body: rule.limit.body_name, value: rule.limit.words })}{/if}
    </p>
    {#if warning}<p role="status"><strong>{warning}</strong></p>{/if}
  </div>
  {#if rule.open_to === 'one'}
    <div class="answer" role="radiogroup" aria-labelledby={id}>
      {#each choices as choice (choice.value)}
        <label class={{ chosen: choice.value === value }}>
          <input
            type="radio"
            name={id}
            checked={choice.value === value}
            onchange={() => onanswer(choice.value)}
          />
          {choice.words}
        </label>
      {/each}
    </div>
  {:else if rule.open_to === 'several'}
    <button class="answer" aria-describedby={id} onclick={() => (choosing = true)}>
      {t('question.items', { n: itemsOf(value).length })}
    </button>
  {:else}
    <select class="answer" aria-labelledby={id} bind:value={() => value, onanswer}>
      {#each choices as choice (choice.value)}
        <option value={choice.value}>{choice.words}</option>
      {/each}
    </select>
  {/if}
  {#if choosing}
    <Dialog title={text} onclose={() => (choosing = false)}>
      <Checkboxes
        label={t('question.decided')}
        options={choices.map((choice) => ({ value: choice.value, label: choice.words }))}
        bind:chosen={() => itemsOf(value), (items) => onanswer(withItems(question, items))}
      />
      {#snippet foot()}<Button onclick={() => (choosing = false)}>
          {t('question.done')}
        </Button>{/snippet}
    </Dialog>
  {/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 2px 14px;
    box-shadow: -1px -1px var(--line);
    font-size: 1rem;
    line-height: 1.3;
  }
  .wide {
    grid-column: 1 / -1;
  }
  .changed {
    background: var(--warn-tint);
  }
  .number {
    width: 1.2em;
  }
  .number,
  p {
    color: var(--ink-2);
  }
  .text {
    flex: 1 1 min(14rem, 80%);
    min-width: 0;
    overflow-wrap: anywhere;
  }
  b,
  strong {
    font-weight: 600;
  }
  strong {
    color: var(--warn);
  }
  .answer {
    display: flex;
    align-items: center;
    width: 9rem;
    min-height: 48px;
    margin-left: auto;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    font-weight: 600;
  }
  button,
  select {
    padding: 0 12px;
  }
  label {
    position: relative;
    flex: auto;
    border-radius: inherit;
    line-height: 48px;
    text-align: center;
    text-transform: capitalize;
  }
  .chosen {
    background: var(--sunken);
    outline: 2px solid var(--ink);
    outline-offset: -2px;
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    border-radius: inherit;
    appearance: none;
    cursor: pointer;
  }
  @media (max-width: 599px) {
    li {
      padding-block: 8px;
    }
  }
</style>
