<!-- A group of checkboxes. -->
<script lang="ts" generics="V extends string">
  interface Props {
    label: string;
    options: { value: V; label: string }[];
    chosen: V[];
  }
  let { label, options, chosen = $bindable() }: Props = $props();

  function choose(changed: V, checked: boolean) {
    const isChosen = (value: V) => (value === changed ? checked : chosen.includes(value));
    chosen = options.map(({ value }) => value).filter(isChosen);
  }
</script>

<fieldset>
  <legend>{label}</legend>
  {#each options as option (option.value)}
    <label>
      <input
        type="checkbox"
        value={option.value}
        bind:checked={
          () => chosen.includes(option.value), (checked) => choose(option.value, checked)
        }
      />
      <span>{option.label}</span>
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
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
    padding: 4px 0;
  }
  input {
    flex: none;
    width: 24px;
    height: 24px;
    accent-color: var(--ink);
  }
</style>
