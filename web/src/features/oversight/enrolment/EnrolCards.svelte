<!-- Cards that were just issued: the dialog that prints them, and their layout, four to a page. -->
<script lang="ts">
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Dialog from '$lib/ui/Dialog.svelte';
  import Printed from '$lib/ui/Printed.svelte';
  import { enrolOfficer, forRecord } from '$texts/vi/enrol-officer';
  import type { EnrolmentCards } from './enrolments';

  let { cards, onclose }: { cards: EnrolmentCards; onclose: () => void } = $props();
  const t = texts(enrolOfficer);
</script>

<Dialog title={t('cards.title', { n: cards.cards.length })} {onclose}>
  <Banner title={t('cards.inPerson')}>{t('cards.why')}</Banner>
  <p>{t('cards.once')}</p>
  {#snippet foot()}
    <Button onclick={onclose}>{t('close')}</Button>
    <Button kind="primary" onclick={() => print()}>{t('cards.print')}</Button>
  {/snippet}
</Dialog>
<Printed>
  {#each cards.cards as card (card.code)}
    <section>
      <div>
        <p>{cards.committee}</p>
        <h2>{card.member_name}</h2>
        <p>{cards.cell_name}</p>
        <p>{forRecord('card.how', { address: cards.address.replace(/^https:\/\//, '') })}</p>
        <p class="code">{card.code}</p>
        <p class="small">{forRecord('card.care', { day: day(card.expires_at) })}</p>
      </div>
      <div class="qr">{@html card.qr_svg}</div>
    </section>
  {/each}
</Printed>

<style>
  section {
    display: flex;
    align-items: center;
    gap: 6mm;
    min-height: 64mm;
    padding: 3mm 5mm;
    border: 1px dashed var(--on-page);
    break-inside: avoid;
    font-size: 12pt;
    line-height: 1.3;
  }
  h2,
  .code {
    font-size: 17pt;
    font-weight: 700;
  }
  .small {
    font-size: 10.5pt;
  }
  .qr {
    flex: 0 0 44mm;
  }
</style>
