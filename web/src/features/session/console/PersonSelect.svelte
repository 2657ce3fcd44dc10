<!-- A select over the session's roster. -->
<script lang="ts">
  import type { Person } from '$lib/api/types';
  import Select from '$lib/ui/Select.svelte';

  interface Props {
    people: Pick<Person, 'id' | 'name'>[];
    label: string;
    empty: string;
    value: string;
  }
  let { people, label, empty, value = $bindable() }: Props = $props();
  const options = $derived(people.map((one) => ({ value: one.id, label: one.name })));
</script>

<Select {label} {empty} {options} bind:value />
