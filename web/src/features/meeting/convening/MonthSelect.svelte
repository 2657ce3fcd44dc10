<!-- The month that a session counts for: that of its day, or one next to it. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';
  import { monthsNear, monthInWords } from './months';

  let { starts, value = $bindable() }: { starts: string; value: string } = $props();
  const options = $derived(
    monthsNear(starts, value).map((month) => ({ value: month, label: monthInWords(month) })),
  );
</script>

<Select label={texts(convene)('draft.month')} {options} bind:value />
