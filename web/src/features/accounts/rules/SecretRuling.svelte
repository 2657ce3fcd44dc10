<!-- The fields of a ruling on secret ballots on devices, and what the method does not promise. -->
<script lang="ts">
  import type { RuleListed } from '$lib/api/types';
  import { lookUp } from '$lib/i18n';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { secretRuling, t } from '$texts/vi/secret-ruling';
  import SecretLimits from './SecretLimits.svelte';

  interface Props {
    bars: RuleListed[];
    value: string;
    lifted: string[];
  }
  let { bars, value = $bindable(), lifted = $bindable() }: Props = $props();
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
  <SecretLimits />
{/if}
