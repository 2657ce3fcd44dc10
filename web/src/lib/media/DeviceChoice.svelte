<!-- The picker of camera, microphone and loudspeaker. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { devices as catalogue } from '$texts/vi/devices';
  import { devices, KINDS, type Kind } from './devices.svelte';
  import { deviceNames } from './device-names';

  interface Props {
    onchoose: (kind: Kind, id: string) => void;
    /** The button as its place wants it. */
    button?: Snippet<[() => void]>;
  }
  let { onchoose, button }: Props = $props();
  const t = texts(catalogue);
  let choosing = $state(false);

  $effect(() => devices.watch());

  function listed(kind: Kind) {
    const list = devices.of(kind);
    const names = deviceNames(list.map((one) => one.label));
    return list.map((one, i) => ({ value: one.deviceId, label: names[i]! }));
  }
</script>

{#if devices.several}
  {@const open = () => (choosing = true)}
  {#if button}{@render button(open)}{:else}
    <Button kind="quiet" small wide onclick={open}>{t('open')}</Button>
  {/if}
{/if}
{#if choosing}
  <Dialog title={t('title')} onclose={() => (choosing = false)} onsubmit={() => (choosing = false)}>
    <p>{t('why')}</p>
    {#each KINDS as kind (kind)}
      {@const options = listed(kind)}
      {#if options.length > 1}
        <Select
          label={t(kind)}
          empty={t('system')}
          {options}
          bind:value={() => devices.chosen(kind), (id) => onchoose(kind, id)}
        />
      {/if}
    {/each}
    {#snippet foot()}<Button kind="primary" type="submit">{t('done')}</Button>{/snippet}
  </Dialog>
{/if}
