<!-- Chooses a member for a role. A choice that is no longer offered stays until it is changed. -->
<script lang="ts">
  import type { Member } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { nameAmong } from '$lib/i18n/namesakes';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';

  interface Props {
    label: string;
    value: string;
    people: Member[];
    /** Who has the role if nobody is chosen. */
    usual?: Member;
  }
  let { label, value = $bindable(), people, usual }: Props = $props();
  const t = texts(convene);

  const nameOf = (member: Member) => nameAmong(member, people);
  const options = $derived([
    ...people.filter((one) => one !== usual).map((one) => ({ value: one.id, label: nameOf(one) })),
    ...(value && !people.some(({ id }) => id === value)
      ? [{ value, label: people.length ? t('draft.unfit') : '…' }]
      : []),
  ]);
</script>

<Select
  {label}
  {options}
  empty={usual ? nameOf(usual) : t('draft.nobody')}
  bind:value={() => (value === usual?.id ? '' : value), (id) => (value = id)}
/>
