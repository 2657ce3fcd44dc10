<!-- The lines of the list for the cell's petitions that have no answer yet. -->
<script lang="ts">
  import MessageSquare from '@lucide/svelte/icons/message-square';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import { dispatches } from '$texts/vi/dispatches';
  import { exchange } from '$texts/vi/exchange';
  import type { Findings } from './findings.svelte';
  import Line from './Line.svelte';

  let { findings, readOnly }: { findings: Findings; readOnly: boolean } = $props();
  const t = texts(dispatches);
  const exchangeText = texts(exchange);
</script>

{#each findings.petitions as petition (petition.id)}
  <Line>
    {#snippet sign()}<MessageSquare size={20} />{/snippet}
    <b>{t('petition')}:</b>
    {petition.text}
    {#snippet actions()}
      {#if !readOnly}
        <Button small onclick={() => findings.answer(petition)}>{t('kind.petition_answer')}</Button>
      {/if}
      {#if petition.waits_at}
        <Chip>{exchangeText('waits', { body: petition.waits_at })}</Chip>
      {:else if petition.above && !readOnly}
        <Button small kind="quiet" onclick={() => findings.passUp(petition)}>
          {exchangeText('pass', { body: petition.above })}
        </Button>
      {/if}
    {/snippet}
  </Line>
{/each}
