<!-- The input for a one-time code, with large digits. One real input lies over drawn cells, so
     that pasting, autofill and screen readers see a plain field. -->
<script lang="ts">
  interface Props {
    label: string;
    value?: string;
    length?: number;
    error?: string;
  }
  let { label, value = $bindable(''), length = 6, error = '' }: Props = $props();
  const id = $props.id();
  let focused = $state(false);
  const cells = $derived(Array.from({ length }, (_, i) => value[i] ?? ''));
  const half = $derived(length / 2);

  function read(event: Event & { currentTarget: HTMLInputElement }) {
    value = event.currentTarget.value.replace(/\D/g, '').slice(0, length);
    event.currentTarget.value = value;
  }
</script>

<div class={['code', { bad: error }]}>
  <div class="cells" aria-hidden="true">
    {#each cells as digit, i (i)}
      <span class={['cell', { now: focused && i === Math.min(value.length, length - 1) }]}>
        {digit}{#if focused && i === value.length}<i></i>{/if}
      </span>
      {#if i + 1 === half}<span class="gap"></span>{/if}
    {/each}
  </div>
  <input
    {id}
    aria-label={label}
    aria-invalid={error ? 'true' : undefined}
    aria-describedby={error ? `${id}-error` : undefined}
    inputmode="numeric"
    autocomplete="one-time-code"
    pattern="[0-9]*"
    {value}
    oninput={read}
    onfocus={() => (focused = true)}
    onblur={() => (focused = false)}
  />
</div>
{#if error}<p class="error" id="{id}-error" role="alert">{error}</p>{/if}

<style>
  .code {
    position: relative;
  }
  .cells {
    display: flex;
    gap: 8px;
  }
  .cell {
    flex: 1 1 0;
    min-width: 0;
    height: 72px;
    display: grid;
    place-items: center;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 2.375rem;
    font-weight: 600;
    line-height: 1;
  }
  .now {
    border: 3px solid var(--ink);
  }
  .bad .cell {
    border-color: var(--warn);
  }
  .gap {
    width: 14px;
  }
  i {
    width: 3px;
    height: 38px;
    background: var(--red);
  }
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    border: 0;
    background: transparent;
    color: transparent;
    caret-color: transparent;
    font-size: 2.375rem;
  }
  input:focus-visible {
    outline: none;
  }
  input::selection {
    background: transparent;
  }
  .error {
    margin-top: 8px;
    color: var(--warn);
    font-weight: 600;
    font-size: 1rem;
  }
  @media (max-width: 359px) {
    .cells {
      gap: 5px;
    }
    .gap {
      width: 4px;
    }
    .cell {
      font-size: 1.875rem;
    }
  }
</style>
