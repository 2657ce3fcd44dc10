<!-- A text input that grows with its text and highlights the changed months in it. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { convene } from '$texts/vi/convene';
  import { ui } from '$texts/vi/ui';
  import type { Piece } from './month-marks';

  interface Props {
    label: string;
    value: string;
    pieces: Piece[];
    maxlength: number;
    oneLine?: boolean;
    oninput?: () => void;
  }
  let { label, value = $bindable(), pieces, maxlength, oneLine, oninput }: Props = $props();
  const t = texts(convene);
  const id = $props.id();
  const excess = $derived(value.length - maxlength);
  const changes = $derived(
    pieces.flatMap(({ text, was }) => (was ? [t('draft.month.was', { text, was })] : [])),
  );

  function onkeydown(event: KeyboardEvent) {
    if (oneLine && event.key === 'Enter' && !event.isComposing) event.preventDefault();
  }
</script>

<div>
  <label for={id}>{label}</label>
  <div class="layers">
    <p aria-hidden="true">
      {#each pieces as { text, was }, n (n)}{#if was}<mark>{text}</mark>{:else}{text}{/if}{/each}
    </p>
    <textarea
      {id}
      title={changes.join(' ') || undefined}
      aria-invalid={excess > 0}
      bind:value
      {oninput}
      {onkeydown}></textarea>
  </div>
  {#if excess > 0}<ErrorText text={texts(ui)('tooLong', { n: excess })} />{/if}
  <CharacterNotice text={value} />
</div>

<style>
  label {
    font-weight: 600;
  }
  .layers {
    position: relative;
  }
  p,
  textarea {
    padding: 9px 12px;
    border: 1.5px solid transparent;
    white-space: pre-wrap;
    text-wrap: wrap;
    overflow-wrap: anywhere;
    font-weight: 500;
  }
  p {
    color: transparent;
  }
  /* Gives an empty last line its height. */
  p::after {
    content: ' ';
  }
  textarea {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    overflow: hidden;
    border-color: var(--line-strong);
    border-radius: var(--r-control);
    background: none;
    resize: none;
    outline-offset: -2px;
  }
  mark {
    border-bottom: 2px solid var(--gold);
    background: var(--warn-tint);
    color: inherit;
  }
</style>
