<!-- A text area that looks like the text of a document and is as high as its words. -->
<script lang="ts">
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import { t } from '$texts/vi/draft-editor';

  interface Props {
    id?: string;
    label: string;
    value: string;
    most: number;
    placeholder?: string;
    onkeydown?: (event: KeyboardEvent & { currentTarget: HTMLTextAreaElement }) => void;
  }
  let { id, label, value = $bindable(), most, placeholder, onkeydown }: Props = $props();
  const over = $derived(value.length - most);
</script>

<div class="whole">
  <div class="grows" data-text={value}>
    <textarea
      {id}
      rows="1"
      aria-label={label}
      aria-invalid={over > 0 ? 'true' : undefined}
      {placeholder}
      bind:value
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
  p {
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
  }
</style>
