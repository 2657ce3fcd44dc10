<!-- One dispute. The officer may ask the cell to explain, and concludes. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { DisputeShown, Witness, Witnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { forRecord, witnesses } from '$texts/vi/witnesses';

  interface Props {
    id: string;
    member: Witness;
    dispute: DisputeShown;
    readOnly: boolean;
    onchange: (list: Witnesses) => void;
  }
  let { id, member, dispute, readOnly, onchange }: Props = $props();
  const t = texts(witnesses);
  const action = new Action();
  const base = $derived(`/api/officer/sessions/${id}/witnesses` as const);
  const name = $derived(member.statement.name);
  const way = $derived(dispute.sender_doubted ? 'sender_doubted' : dispute.way);
  const about = $derived(dispute.about || 'other');
  const options: { value: DisputeShown['outcome']; label: string }[] = [
    { value: '', label: t('settle.choose') },
    { value: 'upheld', label: t('outcome.upheld') },
    { value: 'unfounded', label: t('outcome.unfounded') },
  ];
  let dialog = $state<'' | 'release' | 'settle'>('');
  let outcome = $state<DisputeShown['outcome']>('');
  let text = $state('');
  let note = $state('');

  function begin(which: typeof dialog) {
    text ||= forRecord('release.draft', { what: forRecord(`release.${about}`) });
    [dialog, action.error] = [which, ''];
  }

  async function release() {
    onchange(await post(`${base}/release`, { id: dispute.id, text }));
    dialog = text = '';
  }

  async function settle() {
    if (!outcome) return void (action.error = t('settle.choose'));
    onchange(await post(`${base}/outcome`, { id: dispute.id, outcome, note }));
    dialog = note = '';
  }

  keepUnsent(
    () => `dispute/${dispute.id}`,
    () => ({ text, note }),
    (kept) => ({ text, note } = kept),
  );
</script>

<article class={{ open: !dispute.outcome, upheld: dispute.outcome === 'upheld' }}>
  <h3>{name}: {t(`about.${about}`)}</h3>
  {#if dispute.words}<blockquote>{dispute.words}</blockquote>{/if}
  <p class="second">
    {#if !dispute.outcome}<b>{t('waiting')}</b>{/if}
    {t('came', { way: t(`way.${way}`), time: clock(dispute.at), day: day(dispute.at) })}
    {dispute.released_at ? t('released', { day: day(dispute.released_at) }) : t('hidden')}
  </p>
  {#if dispute.outcome}
    <p>
      {t('settled', {
        outcome: t(`outcome.${dispute.outcome}`),
        name: dispute.settled_by,
        note: dispute.outcome_note,
      })}
    </p>
  {:else if !readOnly}
    <div>
      <Button small onclick={() => begin('release')}>{t('release')}</Button>
      <Button small onclick={() => begin('settle')}>{t('settle')}</Button>
    </div>
  {/if}
</article>

{#if dialog === 'release'}
  <FormDialog
    title={t('release')}
    act={t('release.send')}
    cancel={t('cancel')}
    onact={release}
    onclose={() => (dialog = '')}
    {action}
  >
    <p>{t('release.sees')}</p>
    <Field label={t('release.text')} rows={4} maxlength={4000} bind:value={text} />
  </FormDialog>
{:else if dialog === 'settle'}
  <FormDialog
    title={t('settle.title', { name })}
    act={t('save')}
    cancel={t('cancel')}
    onact={settle}
    onclose={() => (dialog = '')}
    {action}
  >
    <Select label={t('settle.outcome')} hint={t('settle.effect')} {options} bind:value={outcome} />
    <Field
      label={t('settle.note')}
      hint={t('settle.hint')}
      rows={3}
      maxlength={1000}
      bind:value={note}
    />
  </FormDialog>
{/if}

<style>
  article {
    display: flex;
    flex-direction: column;
    gap: 6px;
    padding: 14px 18px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  .upheld {
    border: 2px solid var(--red-ink);
  }
  .open {
    border: 2px solid var(--warn);
    background: var(--warn-tint);
  }
  blockquote {
    margin: 0;
    white-space: pre-line;
  }
  div {
    display: flex;
    flex-wrap: wrap;
    gap: 10px;
  }
</style>
