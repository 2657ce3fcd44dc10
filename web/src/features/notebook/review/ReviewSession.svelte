<!-- The year's review session: a link to it, or the making of its draft. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import SpacedCard from '$lib/ui/SpacedCard.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { forRecord, t } from '$texts/vi/review';
  import { thresholds } from '$features/accounts/rules/thresholds.svelte';
  import { localTime } from '$lib/ui/date-input';
  import { bodyOf, usualAgenda, type Draft } from '$features/session/agenda';
  import { reviewModes, type YearReview } from './review';

  const AFTER_DEADLINE_MS = 3 * 24 * 3600_000;

  let { review, onmade }: { review: YearReview; onmade: () => unknown } = $props();
  let form = $state<{ starts: string; place: string; mode: Draft['mode'] } | null>(null);
  thresholds.load();
  const modes = $derived(
    reviewModes((key) => thresholds.valueOf(key)).map((value) => ({
      value,
      label: t(`session.mode.${value}`),
    })),
  );

  function begin() {
    const due = Math.max(Date.now(), review.due_on ? Date.parse(review.due_on) : 0);
    const date = localTime(new Date(due + AFTER_DEADLINE_MS)).slice(0, 10);
    form = { starts: `${date}T19:30`, place: '', mode: 'in_room' };
  }

  async function create() {
    if (!form) return;
    const title = forRecord('session.title', { year: review.year });
    const lines = usualAgenda('review');
    const body = bodyOf({
      ...form,
      title,
      kind: 'review',
      participants: [],
      chair: '',
      minuteTaker: '',
      lines,
    });
    await post(`/api/cells/${cell.id}/sessions`, body);
    await onmade();
    form = null;
  }
</script>

<SpacedCard>
  <h2>{t('session')}</h2>
  {#if review.session}
    {const { id, meets_at: at, stage } = $derived(review.session)}
    <p>
      <b>{t('session.at', { time: clock(at), day: day(at) })}</b>
      {#if stage === 'draft'}<br /><span class="second">{t('session.draft')}</span>{/if}
    </p>
    <Button href="/phien/{id}">{t('session.open')}</Button>
  {:else}
    <p class="second">{t('session.help')}</p>
    <Button onclick={begin}>{t('session.prepare')}</Button>
  {/if}
</SpacedCard>

{#if form}
  <FormDialog
    title={t('session.prepare')}
    act={t('save')}
    cancel={t('cancel')}
    onact={create}
    onclose={() => (form = null)}
  >
    <DateField label={t('session.when')} hour required bind:value={form.starts} />
    {#if modes.length > 1}
      <Select label={t('session.mode')} options={modes} bind:value={form.mode} />
    {/if}
    <Field label={t('session.place')} required maxlength={200} bind:value={form.place} />
  </FormDialog>
{/if}
