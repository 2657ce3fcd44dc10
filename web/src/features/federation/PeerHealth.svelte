<!-- One table of the installations that report here, the worst first. A name opens its details. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { components } from '$lib/api/schema';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { bytes } from '$lib/i18n/written';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { fleet } from '$texts/vi/fleet';

  type Health = components['schemas']['PeerHealth'];
  let { rows, details }: { rows: Health[]; details: Snippet<[string]> } = $props();
  const t = texts(fleet);
  const FIRST = 10;
  const COLUMNS = ['seen', 'release', 'backup', 'certificate', 'disk'] as const;
  const CHIPS = {
    silent: 'warn',
    urgent: 'warn',
    warning: 'warn',
    unreported: 'line',
    good: 'ok',
  } as const;
  let wanted = $state('');
  let whole = $state(false);
  let opened = $state('');

  const plain = (text: string) =>
    text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('đ', 'd');
  const found = $derived(
    rows.filter((one) => plain(`${one.name} ${one.release}`).includes(plain(wanted.trim()))),
  );
  const bad = $derived(rows.filter((one) => one.state !== 'good').length);
  const moment = (when: string) => `${clock(when)} ${day(when)}`;
  const figures = (one: Health) => ({
    seen: one.seen_at ? moment(one.seen_at) : t('never'),
    release: one.release,
    backup: one.backup_at ? moment(one.backup_at) : one.reported_at && t('never'),
    certificate: one.certificate_ends && day(one.certificate_ends),
    disk: typeof one.disk_free === 'number' && bytes(one.disk_free),
  });
</script>

<h3>{t('title')}</h3>
<p>{t(bad ? 'summary' : 'summary.good', { n: rows.length, bad })}</p>
{#if rows.length > FIRST}<Field label={t('find')} type="search" bind:value={wanted} />{/if}
<Card rows>
  <table aria-label={t('title')}>
    <thead>
      <tr>
        <th>{t('name')}</th>
        <th>{t('state')}</th>
        {#each COLUMNS as column (column)}<th>{t(column)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each whole ? found : found.slice(0, FIRST) as one (one.id)}
        {const told = $derived(figures(one))}
        <tr>
          <th scope="row">
            <button
              aria-expanded={opened === one.id}
              onclick={() => (opened = opened === one.id ? '' : one.id)}
            >
              {one.name}
            </button>
          </th>
          <td class="state">
            <Chip kind={CHIPS[one.state]}>{t(`state.${one.state}`)}</Chip>
            {#each one.alarms as alarm (alarm.code)}<p>{alarm.name}</p>{/each}
            {#if one.outdated && one.reported_at}
              <p class="meta">{t('old', { time: moment(one.reported_at) })}</p>
            {:else if one.state === 'unreported'}<p class="meta">{t('unreported')}</p>{/if}
          </td>
          {#each COLUMNS as column (column)}
            <td data-label={t(column)}>{told[column] || t('unknown')}</td>
          {/each}
        </tr>
        {#if opened === one.id}
          <tr><td colspan={COLUMNS.length + 2}>{@render details(one.id)}</td></tr>
        {/if}
      {:else}
        <tr><td colspan={COLUMNS.length + 2}>{t('find.none')}</td></tr>
      {/each}
    </tbody>
  </table>
</Card>
{#if !whole && found.length > FIRST}
  <Button small kind="quiet" onclick={() => (whole = true)}>{t('all', { n: found.length })}</Button>
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 1rem;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  th,
  td {
    padding: 4px 12px;
    text-align: left;
  }
  thead th {
    padding-block: 8px;
    background: var(--sunken);
    font-weight: 600;
  }
  button {
    min-height: 48px;
    padding: 0;
    border: 0;
    background: none;
    font: inherit;
    text-align: left;
    text-decoration: underline;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  /* On a narrow screen each row is a block, and each figure has its label beside it. */
  @media (max-width: 899px) {
    thead {
      display: none;
    }
    table,
    tbody,
    tr,
    th,
    td {
      display: block;
    }
    tr {
      padding-bottom: 8px;
    }
    td[data-label] {
      display: flex;
      flex-wrap: wrap;
      justify-content: space-between;
      gap: 0 12px;
      padding-block: 0;
    }
    td[data-label]::before {
      color: var(--ink-3);
      content: attr(data-label);
    }
  }
</style>
