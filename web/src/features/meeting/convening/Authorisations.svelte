<!-- The upper committee's written authorisations to meet online. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, get, post } from '$lib/api/client';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import { convene } from '$texts/vi/convene';
  import { dayInWords } from '$lib/ui/date-input';
  import { isValidToday } from '$features/session/agenda';

  interface Props {
    cell: string;
    issuer: string;
    added: () => void;
  }
  let { cell, issuer: usual, added }: Props = $props();
  const t = texts(convene);
  const listed = resource(() => get(`/api/cells/${cell}/authorisations`));
  const permits = $derived(listed.value?.authorisations);
  let adding = $state(false);
  let issuer = $state(untrack(() => usual));
  let number = $state('');
  let date = $state('');
  let valid = $state('');
  const action = new Action();

  const add = () =>
    action.run(async () => {
      if (!date || !valid) throw new ApiError('no_day', t('permit.no_day'));
      await post(`/api/cells/${cell}/authorisations`, {
        issuer: issuer.trim(),
        number: number.trim(),
        date,
        valid_until: valid,
      });
      adding = false;
      number = date = valid = '';
      void listed.reload();
      added();
    });
</script>

<div class="head">
  <h2>{t('permit.title')}</h2>
  {#if !adding}<Button small onclick={() => (adding = true)}>{t('permit.add')}</Button>{/if}
</div>
{#if permits?.length}
  <Rows>
    {#each permits as permit (permit.id)}
      <li>
        <b>
          {t('permit.line', {
            number: permit.number,
            issuer: permit.issuer,
            day: day(permit.date),
          })}
        </b>
        {#if permit.revoked_at}
          <span class="warn">
            <TriangleAlert size={18} />{t('permit.revoked', { day: day(permit.revoked_at) })}
          </span>
        {:else if isValidToday(permit)}
          <span class="ok">
            <Check size={18} />{t('permit.until', { day: day(permit.valid_until) })}
          </span>
        {:else}
          <span class="warn">
            <TriangleAlert size={18} />{t('permit.expired', { day: day(permit.valid_until) })}
          </span>
        {/if}
      </li>
    {/each}
  </Rows>
{:else if permits}
  <p class="second">{t('permit.none')}</p>
{/if}
{#if adding}
  <Card label={t('permit.add')}>
    <form
      novalidate
      onsubmit={(event) => {
        event.preventDefault();
        void add();
      }}
    >
      <Field label={t('permit.issuer')} bind:value={issuer} />
      <Field label={t('permit.number')} bind:value={number} />
      <DateField label={t('permit.date')} hint={dayInWords(date)} bind:value={date} />
      <DateField label={t('permit.valid')} hint={dayInWords(valid)} bind:value={valid} />
      <ErrorText text={action.error} />
      <div class="foot">
        <Button small kind="quiet" onclick={() => (adding = false)}>{t('cancel')}</Button>
        <Button small type="submit" busy={action.busy}>{t('save')}</Button>
      </div>
    </form>
  </Card>
{/if}
<ErrorText text={listed.error} />

<style>
  .head,
  .foot,
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
    gap: 16px;
  }
  .foot,
  p {
    grid-column: 1 / -1;
  }
  .foot {
    justify-content: flex-end;
  }
  .ok,
  .warn {
    display: inline-flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
  }
  .ok {
    color: var(--ok);
  }
  .warn {
    color: var(--warn);
  }
</style>
