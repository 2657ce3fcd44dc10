<!-- The print layout of a vote on paper: one unnumbered ballot for each voter, then the counting
     form with the same rows and columns as the board enters afterwards. -->
<script lang="ts">
  import type { SessionView } from '$lib/api/types';
  import { day } from '$lib/i18n/format';
  import Printed from '$lib/ui/Printed.svelte';
  import { forRecord } from '$texts/vi/paper';
  import { t } from '$texts/vi/paper-forms';
  import { PAPERS, type OnPaper } from './paper';

  let { view, motion }: { view: SessionView; motion: OnPaper } = $props();
  const paper = $derived(motion.paper);
  const nameOf = (id: string) => view.people.find((member) => member.id === id)?.name ?? '';
  /** With more names than seats, voters strike names out and mark no box. */
  const strikes = $derived(paper.form === 'election' && paper.columns.length === 1);
  const how = $derived(
    strikes
      ? t('how.strike', { seats: paper.seats })
      : t(paper.names.length ? 'how.rows' : 'how.question'),
  );
</script>

{#snippet letterhead(title: string, note = '')}
  <header>
    <p><b class="cell">{view.cell_name}</b><br />{note}</p>
    <p><b>{t('party')}</b></p>
  </header>
  <h2>{title}</h2>
  <p class="matter">{motion.text}</p>
{/snippet}

{#snippet rows(columns: string[], boxes: boolean)}
  <table>
    <thead>
      <tr>
        {#if paper.names.length}
          <th class="number">{t('number')}</th>
          <th class="name">{t('name')}</th>
        {/if}
        {#each columns as column (column)}<th>{column}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each paper.names.length ? paper.names : [''] as person, at (person)}
        <tr>
          {#if person}
            <td>{at + 1}</td>
            <td class="name">{nameOf(person)}</td>
          {/if}
          {#each columns as column (column)}
            <td>
              {#if boxes}<span class="box"></span>{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<Printed>
  {#each paper.voters as voter (voter)}
    <section class="ballot">
      {@render letterhead(t(`title.${paper.form}`), t('stamp'))}
      {@render rows(strikes ? [] : paper.columns, true)}
      <p>{how} {t('unsigned')}</p>
    </section>
  {/each}
  <section class="form">
    {@render letterhead(t('form'))}
    <p>{t('session', { title: view.title, day: day(view.opened_at ?? view.starts_at) })}</p>
    <p>{t('base', { base: motion.base, needed: motion.needed })}</p>
    <h3>{t('papers')}</h3>
    <table>
      <thead>
        <tr>
          {#each PAPERS as kind (kind)}<th>{forRecord(kind)}</th>{/each}
        </tr>
      </thead>
      <tbody>
        <tr>
          {#each PAPERS as kind (kind)}<td></td>{/each}
        </tr>
      </tbody>
    </table>
    <h3>{t('marks')}</h3>
    {@render rows(paper.columns, false)}
    <footer>
      <p><b>{t('board')}</b><br />{t('sign')}</p>
      <ul>
        {#each paper.board as person (person)}<li>{nameOf(person)}</li>{/each}
      </ul>
    </footer>
  </section>
</Printed>

<style>
  /* Two short ballots share a page, and are cut apart along the dashes. */
  .ballot {
    height: 134mm;
    min-height: fit-content;
    padding: 6mm 0;
    border-bottom: 0.3mm dashed;
    break-inside: avoid;
  }
  .form {
    break-before: page;
  }
  header {
    display: flex;
    justify-content: space-between;
    gap: 8mm;
    text-align: center;
  }
  .cell {
    text-transform: uppercase;
  }
  h2,
  .matter,
  footer {
    text-align: center;
  }
  h2 {
    margin-top: 3mm;
    font-size: 17pt;
  }
  h3 {
    margin-top: 4mm;
    font-size: inherit;
  }
  .matter {
    margin-bottom: 2mm;
    font-weight: 600;
    white-space: pre-line;
  }
  table {
    width: 100%;
    margin: 2mm 0;
    border-collapse: collapse;
    table-layout: fixed;
  }
  tr,
  footer {
    break-inside: avoid;
  }
  th,
  td {
    height: 10mm;
    padding: 1mm 2mm;
    border: 0.3mm solid;
    text-align: center;
  }
  th {
    font-size: 11pt;
    line-height: 1.2;
  }
  .number {
    width: 14mm;
  }
  th.name:not(:last-child) {
    width: 62mm;
  }
  .name {
    text-align: left;
  }
  .box {
    display: block;
    width: 6.5mm;
    height: 6.5mm;
    margin: auto;
    border: 0.4mm solid;
  }
  footer {
    margin-top: 6mm;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-around;
    gap: 0 8mm;
  }
  li {
    padding-top: 22mm;
  }
</style>
