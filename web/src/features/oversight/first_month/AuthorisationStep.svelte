<!-- Sends a new cell the committee's authorisation to meet online. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import { formatDate, localTime } from '$lib/ui/date-input';
  import DateField from '$lib/ui/DateField.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Radios from '$lib/ui/Radios.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { forRecord } from '$texts/vi/dispatches';
  import { t } from '$texts/vi/first-month';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { Enclosure } from '../dispatches/enclosure.svelte';
  import EnclosureField from '../dispatches/EnclosureField.svelte';
  import EnclosurePreview from '../dispatches/EnclosurePreview.svelte';
  import { usualLastYear, type FirstMonth } from './steps';

  let { month, onsent }: { month: FirstMonth; onsent: () => unknown } = $props();
  const action = new Action({ stepUp: true });
  const enclosure = new Enclosure();
  const today = localTime(new Date()).slice(0, 10);
  const year = usualLastYear(today);
  let number = $state('');
  let signedOn = $state('');
  let term = $state<'year' | 'other'>('year');
  let otherDay = $state('');
  let tried = $state(false);
  const until = $derived(term === 'year' ? `${year}-12-31` : otherDay);
  const noDay = (value: string) =>
    tried && !value ? t('authorisation.no_day', { example: formatDate(today) }) : '';

  async function send() {
    tried = true;
    if (!number.trim() || !signedOn || !until) return;
    if (!(await enclosure.upload())) return;
    await post('/api/officer/dispatches', {
      kind: 'permit',
      cells: [{ peer_id: month.peer_id, cell_id: month.cell_id, name: month.cell_name }],
      title: forRecord('kind.permit'),
      number,
      signed_on: signedOn,
      until,
      file: enclosure.sha256,
    });
    await onsent();
  }
</script>

<Card>
  <div class="fields">
    <Field
      label={t('authorisation.number')}
      hint={t('authorisation.number.hint')}
      maxlength={160}
      error={tried && !number.trim() ? t('authorisation.no_number') : ''}
      bind:value={number}
    />
    <DateField label={t('authorisation.date')} error={noDay(signedOn)} bind:value={signedOn} />
    <div>
      <b aria-hidden="true">{t('authorisation.until')}</b>
      <Radios
        label={t('authorisation.until')}
        options={[
          { value: 'year', label: t('authorisation.year', { year }) },
          { value: 'other', label: t('authorisation.other') },
        ]}
        bind:value={term}
      />
      {#if term === 'other'}
        <DateField label={t('authorisation.last')} error={noDay(otherDay)} bind:value={otherDay} />
      {/if}
    </div>
    <EnclosureField label={t('authorisation.file')} {enclosure} />
  </div>
  <p class="second">{t('authorisation.effect')}</p>
  <ErrorText text={action.error} />
</Card>
<NextStepBar
  brief
  title={t('authorisation.to', { cell: month.cell_name })}
  detail={t('authorisation.final')}
>
  {#snippet others()}<Button href="/cap-tren">{t('later')}</Button>{/snippet}
  {#snippet step()}
    <Button kind="primary" busy={action.busy} onclick={() => void action.run(send)}>
      {t('authorisation.send')}
    </Button>
  {/snippet}
</NextStepBar>
<EnclosurePreview {enclosure} onconfirmed={() => void action.run(send)} />
<StepUp {action} />
<Unsaved when={() => Boolean(number.trim()) && !action.busy} />

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    align-items: start;
    gap: 16px 24px;
    margin-bottom: 16px;
  }
</style>
