<!-- The points of one judged criterion. -->
<script lang="ts">
  import { t } from '$texts/vi/course';

  interface Props {
    label: string;
    most: number;
    value: number | null | undefined;
  }
  let { label, most, value = $bindable() }: Props = $props();
</script>

<input
  type="number"
  inputmode="numeric"
  min="0"
  max={most}
  aria-label={t('score.of', { label, most })}
  bind:value
/>

<style>
  input {
    width: 3.6em;
    min-height: 48px;
    margin-right: 4px;
    padding: 0 8px;
    border: 2px solid currentColor;
    border-radius: var(--r-control);
    background: var(--surface);
    text-align: right;
  }
</style>
