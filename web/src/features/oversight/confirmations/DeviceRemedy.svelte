<!-- Leads from a reason why confirmations do not count to the page on which devices are checked. -->
<script lang="ts">
  import type { Answer } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { witnesses } from '$texts/vi/witnesses';

  let { answer, hall }: { answer: Answer; hall: string } = $props();
  const t = texts(witnesses);
  const TO_CHECK = [
    'confirmed_together',
    'confirmed_shared',
    'confirmed_recovered',
    'confirmation_renamed',
  ];
  const TO_ENROL = [
    'confirmed_revoked',
    'confirmed_disowned',
    'confirmed_cell_contact',
    'confirmed_verified_contact',
    'confirmed_call',
    'confirmation_nobody_enrolled',
  ];
  const states = (codes: string[]) => answer.grounds.some(({ code }) => codes.includes(code));
  /** The answer's own sentence names these only while nothing weightier does. */
  const unsaid = $derived(
    answer.grounds.filter(
      ({ code, sentence, point }) =>
        TO_CHECK.includes(code) && !point && !answer.sentence.includes(sentence),
    ),
  );
</script>

{#if states(TO_CHECK)}
  {#each unsaid as ground (ground.sentence)}<p>{ground.sentence}</p>{/each}
  <div><Button small href={hall}>{t('remedy.check')}</Button></div>
{:else if answer.tone !== 'good' && states(TO_ENROL)}
  <div><Button small href={hall}>{t('remedy.enrol')}</Button></div>
{/if}

<style>
  p {
    font-size: 1rem;
  }
</style>
