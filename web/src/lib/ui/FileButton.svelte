<!-- A button that chooses one file. The same file, mended, can be chosen again. -->
<script lang="ts">
  interface Props {
    label: string;
    accept: string;
    disabled?: boolean;
    /** It is the page's red button. */
    primary?: boolean;
    /** Stands beside the button. */
    hint?: string;
    onchoose: (file: File) => Promise<unknown>;
  }
  let { label, accept, disabled = false, primary = false, hint = '', onchoose }: Props = $props();

  async function choose({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    if (input.files?.[0]) await onchoose(input.files[0]);
    input.value = '';
  }
</script>

<label>
  <input type="file" {accept} {disabled} onchange={choose} />
  <span class={['button', { primary }]}>{label}</span>
  {#if hint}<span class="meta">{hint}</span>{/if}
</label>

<style>
  label {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
  }
  input {
    position: absolute;
    width: 1px;
    height: 1px;
    opacity: 0;
  }
  .button {
    display: inline-flex;
    align-items: center;
    min-height: 48px;
    padding: 6px 18px;
    border: 2px solid var(--ink);
    border-radius: var(--r-small);
    font-weight: 600;
    cursor: pointer;
  }
  .primary {
    border-color: var(--red);
    background: var(--red);
    color: var(--on-red);
  }
  input:focus-visible + span {
    outline: 3px solid var(--ink);
    outline-offset: 3px;
  }
</style>
