<!-- The fields of a ruling on secret ballots on devices, and what the method does not promise. -->
<script lang="ts">
  import type { RuleListed } from '$lib/api/types';
  import { lookUp } from '$lib/i18n';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { secretRuling, t } from '$texts/vi/secret-ruling';

  interface Props {
    bars: RuleListed[];
    value: string;
    lifted: string[];
  }
  let { bars, value = $bindable(), lifted = $bindable() }: Props = $props();
  const LIMITS = ['page', 'watched', 'unanimous', 'operator', 'review'] as const;
  const answers = (['true', 'false'] as const).map((one) => ({
    value: one as string,
    label: t(`method.${one}`),
  }));
  const kinds = $derived(
    bars
      .flatMap((rule) => rule.choices)
      .map((one) => ({
        value: one.value,
        label: lookUp(secretRuling, `lifted.${one.value}`) ?? one.words,
      })),
  );
</script>

<Select label={t('method')} hint={t('both')} options={answers} bind:value />
<Checkboxes label={t('lifted')} options={kinds} bind:chosen={lifted} />
<p class="second">{t('lifted.help')}</p>
{#if value === 'true'}
  <section>
    <h3>{t('limits')}</h3>
    <p>{t('promise')}</p>
    <ul>
      {#each LIMITS as limit (limit)}<li>{t(`limit.${limit}`)}</li>{/each}
    </ul>
  </section>
{/if}

<style>
  section {
    padding: 12px 16px;
    border-radius: var(--r-small);
    background: var(--sunken);
    font-size: 1rem;
  }
  h3 {
    font-size: 1.0625rem;
  }
  ul {
    margin: 4px 0 0;
    padding-left: 20px;
    list-style: disc;
  }
</style>
