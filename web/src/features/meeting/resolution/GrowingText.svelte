<!-- A text area that looks like the text of a document and is as high as its words. -->
<script lang="ts">
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import { t } from '$texts/vi/draft-editor';
  import type { OldSentences } from '../texts/old-sentences.svelte';

  interface Props {
    id?: string;
    label: string;
    value: string;
    most: number;
    placeholder?: string;
    old?: OldSentences;
    onkeydown?: (event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) => void;
  }
  let { id, label, value = $bindable(), most, placeholder, old, onkeydown }: Props = $props();
  const over = $derived(value.length - most);
  const pieces = $derived(old?.pieces(value) ?? []);

  function touch({ currentTarget }: { currentTarget: HTMLTextAreaElement }) {
    old?.touch(currentTarget.value, currentTarget.selectionEnd);
  }
</script>

<div class="whole">
  <div class="grows" data-text={value}>
    {#if pieces.some((piece) => piece.old)}
      <div class="marks" aria-hidden="true">
        {#each pieces as one, n (n)}{#if one.old}<mark>
              {one.text}
            </mark>{:else}{one.text}{/if}{/each}
      </div>
    {/if}
    <textarea
      {id}
      rows="1"
      aria-label={label}
      aria-invalid={over > 0 ? 'true' : undefined}
      {placeholder}
      bind:value
      onclick={touch}
      onkeyup={touch}
      {onkeydown}></textarea>
  </div>
  {#if over > 0}<p role="alert">{t('tooLong', { n: over })}</p>{/if}
  <CharacterNotice text={value} />
</div>

<style>
  .whole {
    flex: 1;
    min-width: 0;
  }
  .grows {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  /* An invisible copy of the text gives the height. */
  .grows::after {
    content: attr(data-text) ' ';
    visibility: hidden;
  }
  .grows::after,
  .marks,
  textarea {
    grid-area: 1 / 1;
    min-height: 48px;
    padding: 10px 8px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    text-wrap: wrap;
  }
  textarea {
    overflow: hidden;
    border: 0;
    border-radius: var(--r-chip);
    background: none;
    resize: none;
  }
  textarea:placeholder-shown {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  textarea::placeholder {
    color: var(--ink-3);
  }
  textarea:hover {
    box-shadow: inset 0 0 0 1px var(--line-strong);
  }
  textarea:focus-visible {
    outline: 2px solid var(--ink);
    outline-offset: -2px;
    background: var(--surface);
  }
  .marks {
    color: transparent;
  }
  .grows:focus-within .marks {
    border-radius: var(--r-chip);
    background: var(--surface);
  }
  .marks + textarea:focus-visible {
    background: none;
  }
  mark {
    border-bottom: 2px solid var(--gold);
    background: var(--warn-tint);
    color: inherit;
  }
  p {
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
  }
</style>
