<!-- After a recovery: a new card for a member with no screen lock, and its first code to read out. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { Card } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { recovery } from '$texts/vi/recovery';
  import StepUp from '../identity/StepUp.svelte';
  import CardPrint from '../people/CardPrint.svelte';

  let { member }: { member: { id: string; phone: string } } = $props();
  const t = texts(recovery);
  const action = new Action({ stepUp: true });
  let card = $state.raw<Card | null>(null);

  const issue = () =>
    action.run(async () => {
      card = await post(`/api/members/${member.id}/card`);
    });
</script>

{#if card}
  {const code = $derived(card.codes[0] ?? '')}
  <CardPrint {card} phone={member.phone} />
  <p>{t('card.read')}<strong translate="no">{code.slice(0, 3)} {code.slice(3)}</strong></p>
  <p class="meta">{t('card.then')}</p>
  <div><Button small onclick={() => print()}>{t('card.print')}</Button></div>
{:else}
  <p class="meta">{t('card.when')}</p>
  <ErrorText text={action.error} />
  <div><Button small busy={action.busy} onclick={issue}>{t('card.issue')}</Button></div>
{/if}
<StepUp {action} />

<style>
  strong {
    display: block;
    font-size: 2rem;
  }
</style>
