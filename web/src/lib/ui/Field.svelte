<!-- A labelled input. A password can be shown, because old hands mistype. -->
<script lang="ts">
  import type { FullAutoFill, HTMLInputAttributes } from 'svelte/elements';
  import Eye from '@lucide/svelte/icons/eye';
  import EyeOff from '@lucide/svelte/icons/eye-off';
  import { texts } from '$lib/i18n';
  import { ui } from '$texts/vi/ui';

  // Named one by one: spreading them would load Svelte's code for attributes of any name.
  interface Props {
    label: string;
    type?: HTMLInputAttributes['type'];
    autocomplete?: FullAutoFill;
    autocapitalize?: HTMLInputAttributes['autocapitalize'];
    inputmode?: HTMLInputAttributes['inputmode'];
    /** A longer text is kept and marked: the browser's own limit cuts a pasted text silently. */
    maxlength?: number;
    min?: string | number;
    max?: string | number;
    placeholder?: string;
    required?: boolean;
    spellcheck?: boolean;
    onblur?: () => void;
    value?: string;
    hint?: string;
    error?: string;
    /** A text of several lines. */
    rows?: number;
  }
  let {
    label,
    value = $bindable(''),
    hint = '',
    error: given = '',
    type = 'text',
    rows = 0,
    autocomplete,
    autocapitalize,
    inputmode,
    maxlength = Infinity,
    min,
    max,
    placeholder,
    required,
    spellcheck,
    onblur,
  }: Props = $props();
  const t = texts(ui);
  const id = $props.id();
  let shown = $state(false);
  const error = $derived(
    value?.length > maxlength ? t('tooLong', { n: value.length - maxlength }) : given,
  );
  const described = $derived(
    [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(' '),
  );
</script>

<div class="field">
  <label for={id}>{label}</label>
  {#if hint}<p class="hint" id="{id}-hint">{hint}</p>{/if}
  <div class={['box', { bad: error }]}>
    {#if rows}
      <textarea
        {id}
        {rows}
        bind:value
        aria-invalid={error ? 'true' : undefined}
        aria-describedby={described || undefined}
        {required}
        {placeholder}></textarea>
    {:else}
      <input
        {id}
        type={type === 'password' && shown ? 'text' : type}
        bind:value
        aria-invalid={error ? 'true' : undefined}
        aria-describedby={described || undefined}
        {autocomplete}
        {autocapitalize}
        {inputmode}
        {min}
        {max}
        {placeholder}
        {required}
        {spellcheck}
        {onblur}
      />
    {/if}
    {#if type === 'password'}
      <button type="button" onclick={() => (shown = !shown)}>
        {#if shown}<EyeOff size={22} />{t('hide')}{:else}<Eye size={22} />{t('show')}{/if}
        <span class="sr">{label}</span>
      </button>
    {/if}
  </div>
  {#if error}<p class="error" id="{id}-error" role="alert">{error}</p>{/if}
</div>

<style>
  .field {
    display: flex;
    flex-direction: column;
    gap: 8px;
  }
  label {
    font-weight: 600;
  }
  .hint {
    overflow-wrap: anywhere;
    font-size: 1rem;
    color: var(--ink-3);
    margin-top: -6px;
  }
  .box {
    display: flex;
    align-items: center;
    min-height: 60px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  .box:focus-within {
    box-shadow: inset 0 0 0 1.5px var(--ink);
    border-color: var(--ink);
  }
  .bad {
    border-color: var(--warn);
    box-shadow: inset 0 0 0 1.5px var(--warn);
  }
  input,
  textarea {
    flex: 1;
    min-width: 0;
    min-height: 57px;
    padding: 12px 18px;
    border: 0;
    border-radius: inherit;
    background: none;
    font-size: 1.1875rem;
    font-weight: 500;
  }
  textarea {
    resize: vertical;
    font-weight: 400;
  }
  input:focus-visible,
  textarea:focus-visible {
    outline: none;
  }
  input[type='password'] {
    letter-spacing: 0.22em;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    margin-right: 6px;
    padding: 6px 12px;
    border: 0;
    border-radius: var(--r-small);
    background: none;
    font-weight: 600;
    font-size: 1.0625rem;
  }
  .error {
    color: var(--warn);
    font-weight: 600;
    font-size: 1rem;
  }
</style>
