<!-- Requests to correct a record: the member makes them, a leader answers. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/record';
  import type { MemberRecord } from '$lib/api/types';

  interface Props {
    record: MemberRecord;
    own: boolean;
    onchange: () => Promise<unknown>;
  }
  let { record, own, onchange }: Props = $props();
  const member = $derived(record.standing.id);
  let asking = $state(false);
  let answering = $state.raw<MemberRecord['requests'][number]>();
  let text = $state('');

  function close() {
    [asking, answering, text] = [false, undefined, ''];
  }

  async function send() {
    if (answering)
      await post(`/api/members/${member}/record/requests/${answering.id}/answer`, { text });
    else await post('/api/me/record/requests', { member_id: member, text });
    await onchange();
    close();
  }

  keepUnsent(
    'record-request',
    () => ({ asking, answering, text }),
    (kept) => ({ asking, answering, text } = kept),
  );
</script>

{#if record.requests.length}
  <h3>{t('requests')}</h3>
  <Rows>
    {#each record.requests as one (one.id)}
      <li>
        <div>
          <span class="meta">{t('asked', { day: day(one.asked_at) })}</span>
          <p>{one.text}</p>
          {#if one.answered_at}
            <b>{t('answered', { name: one.answered_by ?? '', day: day(one.answered_at) })}</b>
            <p>{one.answer}</p>
          {:else}
            <span class={['meta', { overdue: one.overdue }]}>
              {t(one.overdue ? 'overdue' : 'due', { day: day(one.due_on) })}
              {#if one.due_uncertain}{t('dueUncertain')}{/if}
            </span>
          {/if}
        </div>
        {#if !one.answered_at && record.may_change}
          <Button small onclick={() => (answering = one)}>{t('answer')}</Button>
        {:else if !one.answered_at}
          <Chip>{t('waits')}</Chip>
        {/if}
      </li>
    {/each}
  </Rows>
{/if}
{#if own}<Button wide onclick={() => (asking = true)}>{t('ask')}</Button>{/if}

{#if asking || answering}
  <FormDialog
    title={t('requests')}
    act={t(answering ? 'answerAct' : 'askAct')}
    cancel={t('cancel')}
    onact={send}
    onclose={close}
  >
    {#if answering}<p>{answering.text}</p>{/if}
    <Field
      label={t(answering ? 'answerText' : 'askText')}
      hint={answering ? t('answerHint') : ''}
      rows={3}
      maxlength={1000}
      bind:value={text}
    />
  </FormDialog>
{/if}

<style>
  .overdue {
    color: var(--warn);
  }
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
