<!-- Commendations, sanctions and classes. A leader enters those that a document decided. -->
<script lang="ts">
  import { del, post } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/record';
  import type { MemberRecord } from '$lib/api/types';

  let { record, onchange }: { record: MemberRecord; onchange: () => Promise<unknown> } = $props();
  const KINDS = ['commendation', 'discipline'] as const;
  const options = KINDS.map((value) => ({ value, label: t(value) }));
  const blank = () => ({ kind: KINDS[0], title: '', issuer: '', number: '', date: '' });
  const url = $derived(`/api/members/${record.standing.id}/record/entries` as const);
  let form = $state<Omit<ReturnType<typeof blank>, 'kind'> & { kind: (typeof KINDS)[number] }>(
    blank(),
  );
  let entering = $state(false);
  let tried = $state(false);
  let wrong = $state.raw<MemberRecord['decisions'][number]>();

  function close() {
    [entering, tried, wrong, form] = [false, false, undefined, blank()];
  }

  async function save() {
    tried = true;
    if (wrong) await del(`${url}/${wrong.entry_id ?? ''}`);
    else if (form.date) await post(url, form);
    else return;
    await onchange();
    close();
  }
</script>

<h3>{t('decisions')}</h3>
{#if record.decisions.length}
  <Rows>
    {#each record.decisions as one, n (n)}
      <li>
        <div>
          <span class="meta">{t(one.kind)}, {day(one.date)}</span>
          <b>{one.title}</b>
          <span class="meta">{one.source}</span>
        </div>
        {#if one.entry_id && record.may_change}
          <Button small kind="quiet" onclick={() => (wrong = one)}>
            {t('withdraw')}<span class="sr">: {one.title}</span>
          </Button>
        {/if}
      </li>
    {/each}
  </Rows>
{:else}
  <p class="second">{t('decisionsNone')}</p>
{/if}
{#if record.may_change}<Button wide onclick={() => (entering = true)}>{t('enter')}</Button>{/if}

{#if entering || wrong}
  <FormDialog
    title={t(wrong ? 'withdrawTitle' : 'enter')}
    act={t(wrong ? 'withdrawAct' : 'save')}
    cancel={t('cancel')}
    onact={save}
    onclose={close}
  >
    {#if wrong}
      <p><b>{wrong.title}</b></p>
    {:else}
      <Select label={t('entryKind')} {options} bind:value={form.kind} />
      <Field label={t('entryTitle')} maxlength={300} bind:value={form.title} />
      <Field label={t('issuer')} maxlength={160} bind:value={form.issuer} />
      <Field label={t('number')} maxlength={160} bind:value={form.number} />
      <DateField
        label={t('date')}
        error={tried && !form.date ? t('dateMissing') : ''}
        bind:value={form.date}
      />
    {/if}
    <p class="second">{t('told')}</p>
  </FormDialog>
{/if}
