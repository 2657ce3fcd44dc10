<!-- A labelled native select, which every phone knows how to draw. -->
<script lang="ts" generics="V extends string">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';

  interface Props {
    label: string;
    value: V | '';
    options: { value: V; label: string }[];
    empty?: string;
    hint?: string;
    error?: string;
    small?: boolean;
  }
  let {
    label,
    value = $bindable(),
    options,
    empty = '',
    hint = '',
    error = '',
    small = false,
  }: Props = $props();
  const id = $props.id();
  const described = $derived(
    [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' '),
  );
</script>

<div class={['field', { small }]}>
  <label for={id}>{label}</label>
  {#if hint}<p class="hint" id="{id}-hint">{hint}</p>{/if}
  <div class={['box', { bad: error }]}>
    <select
      {id}
      bind:value
      aria-invalid={error ? 'true' : undefined}
      aria-describedby={described || undefined}
    >
      {#if empty}<option value="">{empty}</option>{/if}
      {#each options as option (option.value)}
        <option value={option.value}>{option.label}</option>
      {/each}
    </select>
    <span class="mark"><ChevronDown size={22} /></span>
  </div>
  {#if error}<p class="error" id="{id}-error" role="alert">{error}</p>{/if}
</div>

<style>
  .field {
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-width: 0;
  }
  label {
    font-weight: 600;
  }
  .hint {
    margin-top: -6px;
    font-size: 1rem;
    color: var(--ink-3);
  }
  .box {
    position: relative;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  .box:focus-within {
    border-color: var(--ink);
    box-shadow: inset 0 0 0 1.5px var(--ink);
  }
  .bad {
    border-color: var(--warn);
  }
  select {
    width: 100%;
    min-height: 57px;
    padding: 10px 48px 10px 18px;
    border: 0;
    border-radius: inherit;
    background: none;
    appearance: none;
    font-size: 1.125rem;
    font-weight: 500;
    text-overflow: ellipsis;
  }
  @media (max-width: 479px) {
    select {
      padding-inline: 14px 40px;
      font-size: 1.0625rem;
    }
  }
  .small select {
    min-height: 45px;
    padding: 6px 40px 6px 14px;
  }
  select:focus-visible {
    outline: none;
  }
  .mark {
    position: absolute;
    top: 50%;
    right: 14px;
    display: grid;
    transform: translateY(-50%);
    pointer-events: none;
  }
  .error {
    color: var(--warn);
    font-weight: 600;
    font-size: 1rem;
  }
</style>
