<!-- A list for each kind of device of which there are several. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import Select from '$lib/ui/Select.svelte';
  import { devices as catalogue } from '$texts/vi/devices';
  import { deviceNames } from './device-names';
  import { devices, KINDS, type Kind } from './devices.svelte';

  let { onchoose }: { onchoose: (kind: Kind, id: string) => void } = $props();
  const t = texts(catalogue);

  function listed(kind: Kind) {
    const list = devices.of(kind);
    const names = deviceNames(list.map((one) => one.label));
    return list.map((one, i) => ({ value: one.deviceId, label: names[i]! }));
  }
</script>

{#each KINDS as kind (kind)}
  {const options = $derived(listed(kind))}
  {#if options.length > 1}
    <Select
      label={t(kind)}
      empty={t('system')}
      {options}
      bind:value={() => devices.chosen(kind), (id) => onchoose(kind, id)}
    />
  {/if}
{/each}
