<!-- The fields in which the next version corrects the form of decided passages. -->
<script lang="ts">
  import type { IssuedDocument } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from './issued';

  interface Props {
    passages: NonNullable<IssuedDocument['passages']>;
    /** The words of each, by key. */
    form: Record<string, string>;
  }
  let { passages, form = $bindable() }: Props = $props();
  const PREVIEW = 40; // characters
  let chosen = $state<string[]>([]);
  const open = $derived(
    passages.filter(({ key, proposed }) => chosen.includes(key) || form[key] !== proposed),
  );
  const options = $derived(
    passages
      .filter((one) => !open.includes(one))
      .map(({ key, label, proposed }) => ({
        value: key,
        label: `${label}: ${proposed.slice(0, PREVIEW)}${proposed.length > PREVIEW ? '…' : ''}`,
      })),
  );

  function restore(key: string, words: string) {
    form[key] = words;
    chosen = chosen.filter((other) => other !== key);
  }
</script>

{#each open as { key, label, proposed } (key)}
  <Field {label} bind:value={form[key]} rows={4} />
  <Button small kind="quiet" onclick={() => restore(key, proposed)}>
    {t('write.restore')}<span class="sr"> {label}</span>
  </Button>
{/each}
{#if options.length}
  <!-- Made anew, or it would show the chosen passage's empty place. -->
  {#key options.length}
    <Select
      label={t('write.passage')}
      empty={t('write.passage.choose')}
      {options}
      bind:value={() => '', (key: string) => key && chosen.push(key)}
    />
  {/key}
{/if}
