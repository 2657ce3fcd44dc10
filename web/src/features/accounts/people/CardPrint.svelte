<!-- The print layout of a member's card of codes: one A4 page. -->
<script lang="ts">
  import type { Card } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { isGeneratedNumber, phone as spaced } from '$lib/i18n/phone';
  import { self } from '$lib/state/me.svelte';
  import Printed from '$lib/ui/Printed.svelte';
  import { card as words } from '$texts/vi/card';

  let { card, phone }: { card: Card; phone: string } = $props();
  const t = texts(words);
  const helper = self.installation;
</script>

<Printed>
  <h1>{t('title')}</h1>
  <dl>
    <dt>{t('of')}</dt>
    <dd>{card.member_name}</dd>
    <dt>{t('page')}</dt>
    <dd>{location.host}</dd>
    <dt>{t('number')}</dt>
    <dd>{isGeneratedNumber(phone) ? phone : spaced(phone)}</dd>
    {#if helper?.helper_phone}
      <dt>{t('help')}</dt>
      <dd>{helper.helper_name} {spaced(helper.helper_phone)}</dd>
    {/if}
  </dl>
  <ol class="how">
    <li>{t('first')}</li>
    <li>{t('second')}</li>
    <li>{t('third')}</li>
  </ol>
  <ol class="codes">
    {#each card.codes as code, i (i)}
      <li><span>{card.first_number + i}</span><b>{code.slice(0, 3)} {code.slice(3)}</b></li>
    {/each}
  </ol>
  <p><b>{t('keep')}</b></p>
  <p>{t('made', { day: day(new Date()) })}</p>
</Printed>

<style>
  h1 {
    font-size: 20pt;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 1mm 5mm;
    margin: 4mm 0;
  }
  dd {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .how {
    padding-left: 6mm;
    list-style: decimal;
  }
  .codes {
    columns: 3;
    column-gap: 6mm;
    margin: 5mm 0;
  }
  .codes li {
    display: flex;
    align-items: baseline;
    gap: 4mm;
    height: 11mm;
    border-bottom: 0.3mm solid var(--on-page);
    break-inside: avoid;
  }
  .codes span {
    width: 7mm;
    text-align: right;
  }
  .codes b {
    font-size: 17pt;
    letter-spacing: 0.06em;
  }
</style>
