<!-- A new card of codes, shown once: to be printed before it is closed. -->
<script lang="ts">
  import Printer from '@lucide/svelte/icons/printer';
  import type { Card } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { isGeneratedNumber } from '$lib/i18n/phone';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import { convene } from '$texts/vi/convene';
  import CardPrint from './CardPrint.svelte';

  interface Props {
    card: Card;
    /** What they sign in with. */
    phone: string;
    onclose: () => void;
  }
  let { card, phone, onclose }: Props = $props();
  const t = texts(convene);
</script>

<CardPrint {card} {phone} />
<Dialog title={t('member.card.title', { name: card.member_name })} {onclose}>
  <p>{t('member.card.help')}</p>
  <!-- Whoever has no telephone must be told it together with what they sign in with. -->
  {#if isGeneratedNumber(phone)}<p><b>{t('member.phone.made', { number: phone })}</b></p>{/if}
  <ol class="card">
    {#each card.codes as code, i (i)}
      <li><span>{card.first_number + i}.</span> <b>{code}</b></li>
    {/each}
  </ol>
  {#snippet foot()}
    <Button onclick={onclose}>{t('done')}</Button>
    <Button kind="primary" onclick={() => print()}>
      {#snippet icon()}<Printer size={22} />{/snippet}
      {t('member.card.print')}
    </Button>
  {/snippet}
</Dialog>

<style>
  .card {
    columns: 2;
    padding: 16px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
    font-size: 1.25rem;
  }
  .card b {
    letter-spacing: 0.08em;
  }
</style>
