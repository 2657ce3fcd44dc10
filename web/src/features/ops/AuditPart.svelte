<!-- The security log, newest first, with its filters and export. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import { saveFile } from '$lib/api/files';
  import type { LoggedPerson } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clockSeconds, day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import { admin } from '$texts/vi/admin';
  import { securityLog } from '$texts/vi/security-log';

  const KINDS = ['sign_in', 'failed', 'access', 'server', 'other'] as const;
  interface Form {
    person: string;
    kind: (typeof KINDS)[number] | '';
    address: string;
    first: string;
    last: string;
  }
  const EMPTY: Form = { person: '', kind: '', address: '', first: '', last: '' };
  const filterOf = ({ person, kind, address, first, last }: Form) => ({
    person,
    address,
    kind: kind || null,
    first_day: first || null,
    last_day: last || null,
  });

  const t = texts(securityLog);
  const shared = texts(admin);
  let form = $state({ ...EMPTY });
  let filter = $state.raw(filterOf(EMPTY));
  /** Where each page after the first begins, the current one first. */
  let starts = $state.raw<(number | null)[]>([]);
  const unreadable = $state({ first: false, last: false });
  const blocked = $derived(unreadable.first || unreadable.last ? t('badDay') : '');
  const status = resource(() => get('/api/admin/security-log'));
  const page = resource(
    () => post('/api/admin/security-log/search', { ...filter, before: starts[0] ?? null }),
    { clear: true },
  );
  const action = new Action({ stepUp: true });

  function find(event?: Event) {
    event?.preventDefault();
    filter = filterOf(form);
    starts = [];
  }
  function only(part: Partial<Form>) {
    form = { ...EMPTY, ...part };
    find();
  }
  const save = () =>
    action.run(() =>
      saveFile('/api/admin/security-log/export', 'nhat-ky-an-ninh.csv', filterOf(form)),
    );
  const label = (code: string) =>
    lookUp(admin, `audit.do.${code}`) ?? lookUp(securityLog, code) ?? code;
</script>

{#snippet named(person: LoggedPerson)}
  <button onclick={() => only({ person: person.number })}>{person.name}</button>
{/snippet}

<Loaded of={status}>
  {#snippet children(value)}
    {#if value.fault}<Banner urgent title={value.fault} />{/if}
    <p class="second">{value.sentences.join(' ')}</p>
  {/snippet}
</Loaded>

<form onsubmit={find}>
  <Field label={t('person')} maxlength={80} bind:value={form.person} />
  <Select
    label={t('kind')}
    empty={t('kind.all')}
    options={KINDS.map((value) => ({ value, label: t(`kind.${value}`) }))}
    bind:value={form.kind}
  />
  <Field label={t('address')} maxlength={64} bind:value={form.address} />
  <DateField label={t('firstDay')} bind:value={form.first} bind:unreadable={unreadable.first} />
  <DateField label={t('lastDay')} bind:value={form.last} bind:unreadable={unreadable.last} />
  <div class="buttons">
    <Button small kind="primary" type="submit" {blocked} quietReason>{t('find')}</Button>
    <Button small busy={action.busy} {blocked} quietReason onclick={save}>{t('export')}</Button>
  </div>
</form>
<ErrorText text={blocked || action.error} />
<StepUp {action} />

{#if !blocked}
  <Loaded of={page}>
    {#snippet children(value)}
      {#if value.lines.length}
        <Card rows>
          <!-- Wide tables scroll by keyboard. -->
          <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
          <div class="scroll" tabindex="0" role="group" aria-label={shared('tab.audit')}>
            <table>
              <thead>
                <tr>
                  <th>{shared('audit.at')}</th>
                  <th>{shared('audit.who')}</th>
                  <th>{shared('audit.action')}</th>
                  <th>{shared('audit.subject')}</th>
                  <th>{t('address')}</th>
                </tr>
              </thead>
              <tbody>
                {#each value.lines as line, i (i)}
                  <tr>
                    <td>
                      {clockSeconds(line.at)}, {day(line.at)}
                      {#if line.seq}<br />{t('seq', { n: line.seq })}{/if}
                    </td>
                    <td>
                      {#if line.actor}{@render named(line.actor)}{/if}
                    </td>
                    <td>
                      {label(line.action)}
                      {#if line.times > 1}{t('times', { n: line.times })}{/if}
                    </td>
                    <td>
                      {#if line.about}{@render named(line.about)}{/if}
                      {#if line.subject !== line.about?.name}<div>{line.subject}</div>{/if}
                    </td>
                    <td>
                      {#if line.address}
                        <button onclick={() => only({ address: line.address })}>
                          {line.address}
                        </button>
                      {:else if line.command}{t('command')}{/if}
                    </td>
                  </tr>
                {/each}
              </tbody>
            </table>
          </div>
        </Card>
      {:else}
        <p class="second">{t('none')}</p>
      {/if}
      <div class="buttons">
        {#if starts.length}
          <Button small onclick={() => (starts = starts.slice(1))}>{t('newer')}</Button>
        {/if}
        {#if value.older}
          <Button small onclick={() => (starts = [value.older, ...starts])}>{t('older')}</Button>
        {/if}
      </div>
    {/snippet}
  </Loaded>
{/if}

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: 12px 16px;
    align-items: end;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  button {
    min-width: 48px;
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font: inherit;
    text-align: left;
    text-decoration: underline;
    cursor: pointer;
  }
  .scroll {
    overflow-x: auto;
  }
  .scroll:focus-visible {
    outline-offset: -3px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 1.0625rem;
  }
  th,
  td {
    padding: 8px 14px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: middle;
  }
  th {
    background: var(--sunken);
    font-weight: 600;
  }
  td:first-child,
  td:nth-child(2) {
    white-space: nowrap;
  }
  /* On a phone each line of the table is a small block of its own. */
  @media (max-width: 599px) {
    thead {
      display: block;
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    tr {
      display: block;
      padding: 10px 18px;
      border-bottom: 1px solid var(--line);
    }
    td {
      display: block;
      padding: 0;
      border: 0;
    }
    td:first-child {
      font-size: 1rem;
      color: var(--ink-3);
    }
    td:last-child {
      overflow-wrap: anywhere;
    }
    td:nth-child(3) {
      font-weight: 600;
    }
  }
</style>
