<!-- The officer reads a member's statement out, and enters the answer. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { Disputed, Witness, Witnesses } from '$lib/api/types';
  import { Action } from '$lib/state/action.svelte';
  import { texts } from '$lib/i18n';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { witnesses } from '$texts/vi/witnesses';
  import ConfirmStatement from './ConfirmStatement.svelte';

  interface Props {
    id: string;
    member: Witness;
    onchange: (list: Witnesses) => void;
    onclose: () => void;
  }
  let { id, member, onchange, onclose }: Props = $props();
  const t = texts(witnesses);
  const action = new Action();
  const TOPICS = ['attendance', 'ballot', 'result', 'other'] as const;
  const options: { value: Disputed | 'confirmed'; label: string }[] = [
    { value: '', label: t('enter.choose') },
    { value: 'confirmed', label: t('enter.confirmed') },
    ...TOPICS.map((value) => ({ value, label: t(`about.${value}`) })),
  ];
  let said = $state<Disputed | 'confirmed'>('');
  let words = $state('');

  async function save() {
    if (!said) return void (action.error = t('enter.choose'));
    const answer =
      said === 'confirmed' ? { answer: said } : { answer: 'disputed' as const, about: said, words };
    onchange(
      await post(`/api/officer/sessions/${id}/witnesses/call`, { id: member.id, ...answer }),
    );
  }

  keepUnsent(
    () => `call/${member.id}`,
    () => words,
    (kept) => (words = kept),
  );
</script>

<FormDialog
  title={t('enter.title', { name: member.statement.name })}
  act={t('save')}
  cancel={t('cancel')}
  onact={save}
  {action}
  {onclose}
>
  <p class="second">{t('enter.read')}</p>
  <ConfirmStatement statement={member.statement} />
  <Select label={t('enter.answer')} {options} bind:value={said} />
  {#if said && said !== 'confirmed'}
    <Field label={t('enter.words')} rows={3} maxlength={1000} bind:value={words} />
  {/if}
</FormDialog>
