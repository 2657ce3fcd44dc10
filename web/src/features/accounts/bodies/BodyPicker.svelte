<!-- Chooses one body that exists. A long list gets a search field, which ignores tone marks. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { bodyPicker } from '$texts/vi/body-picker';
  import { existing, labelsOf, matchesBody, type Listed } from './tree';

  interface Props {
    label: string;
    bodies: Listed[];
    value: string;
    /** The words for choosing none. Without them, a body must be chosen. */
    empty?: string;
    /** Which of the bodies are offered. */
    only?: (id: string) => boolean;
  }
  let { label, bodies, value = $bindable(), empty = '', only = () => true }: Props = $props();
  const t = texts(bodyPicker);
  const SHORT = 12;

  let typed = $state('');
  const labels = $derived(labelsOf(existing(bodies)));
  const offered = $derived(existing(bodies).filter((one) => only(one.id)));
  const found = $derived(offered.filter((one) => matchesBody(one, typed)));
  const options = $derived(
    offered
      .filter((one) => one.id === value || found.includes(one))
      .map(({ id, name }) => ({ value: id, label: labels.get(id) ?? name })),
  );

  function search(text: string) {
    typed = text;
    if (text && found.length === 1) value = found[0]?.id ?? value;
  }
</script>

<div class="picker">
  {#if offered.length > SHORT}
    <Field
      label={t('find')}
      type="search"
      bind:value={() => typed, search}
      error={found.length ? '' : t('none')}
    />
  {/if}
  <Select {label} {options} empty={empty || (value ? '' : t('choose'))} bind:value />
</div>

<style>
  .picker {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 15rem), 1fr));
    align-items: start;
    gap: 12px;
  }
</style>
