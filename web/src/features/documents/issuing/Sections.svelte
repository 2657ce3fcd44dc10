<!-- The form in which an officer names the parts of a dossier to be corrected, each with its
     reason. -->
<script lang="ts">
  import Field from '$lib/ui/Field.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { forRecord } from '$texts/vi/issuing';
  import { t } from './issued';
  import type { Section } from './sections';

  let { sections = $bindable() }: { sections: Section[] } = $props();
  const PARTS = [
    'attendance',
    'votes',
    'tasks',
    'minutes',
    'resolution',
    'recording',
    'signatures',
  ] as const;
  const options = $derived(
    PARTS.map((part) => ({
      value: forRecord(`section.${part}`),
      label: t(`section.${part}`),
    })).filter(({ value }) => !sections.some((one) => one.name === value)),
  );
</script>

{#each sections as one (one.name)}
  <Field
    label={t('section.reason', { section: one.name })}
    bind:value={one.text}
    rows={2}
    maxlength={500}
  />
{/each}
{#if options.length}
  <Select
    label={t('section.add')}
    empty={t('section.choose')}
    {options}
    bind:value={() => '', (name: string) => name && sections.push({ name, text: '' })}
  />
{/if}
