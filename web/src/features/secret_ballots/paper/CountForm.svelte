<!-- The form for the tally sheet's numbers. The server does the sums, and names the one that is
     wrong. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { t } from '$texts/vi/paper';
  import { PAPERS, type OnPaper } from './paper';

  let { live, motion, ondone }: { live: LiveSession; motion: OnPaper; ondone: () => void } =
    $props();
  const { names, columns, sheet } = untrack(() => motion.paper);
  const action = new Action();

  const cell = (label: string, n?: number) => ({ label, typed: String(n ?? '') });
  const papers = $state(PAPERS.map((name) => cell(t(name), sheet?.[name])));
  const rows = $state(
    (names.length ? names : ['']).map((person, at) => ({
      person,
      cells: columns.map((column, place) => cell(column, sheet?.marks[at]?.[place])),
    })),
  );
  type Cells = typeof papers;
  const unfit = ({ typed }: Cells[number]) => !/^\d{0,5}$/.test(typed.trim());
  const empty = ({ typed }: Cells[number]) => !typed.trim();
  const numbers = (cells: Cells) => cells.map(({ typed }) => Number(typed));

  // Fifty numbers are not lost to a closed sheet or a reload.
  const all = [...papers, ...rows.flatMap((row) => row.cells)];
  const place = untrack(() => `count:${live.session}:${motion.id}`);
  if (!sheet) {
    const kept = sessionStorage.getItem(place)?.split('\n');
    all.forEach((one, at) => (one.typed = kept?.[at] ?? ''));
  }
  $effect(() => sessionStorage.setItem(place, all.map(({ typed }) => typed).join('\n')));

  function send(event: SubmitEvent) {
    event.preventDefault();
    const [issued, returned, valid, invalid] = numbers(papers);
    const marks = rows.map((row) => numbers(row.cells));
    const forgotten = rows.find((row) => row.person && row.cells.every(empty));
    if (all.some(unfit)) {
      action.error = t('form.unfit');
    } else if (papers.slice(0, 3).some(empty)) {
      action.error = t('form.missing');
    } else if (forgotten) {
      action.error = t('form.forgotten', { name: live.name(forgotten.person) });
    } else {
      const counted = { issued, returned, valid, invalid, marks };
      void action.run(() =>
        live.give('enter-count', { motion: motion.id, sheet: counted }).then(ondone),
      );
    }
  }
</script>

{#snippet group(legend: string, cells: Cells)}
  <fieldset>
    <legend>{legend}</legend>
    {#each cells as one (one.label)}
      <Field
        label={one.label}
        inputmode="numeric"
        autocomplete="off"
        bind:value={one.typed}
        error={unfit(one) ? t('form.unfit') : ''}
      />
    {/each}
  </fieldset>
{/snippet}

<form onsubmit={send} novalidate>
  {@render group(t('form.papers'), papers)}
  <p class="second">
    {t('form.help')}
    {#if names.length > 1 && columns.length > 1}{t('form.boxes')}{/if}
  </p>
  {#each rows as row (row.person)}
    {@render group(row.person ? live.name(row.person) : t('form.question'), row.cells)}
  {/each}
  {#if action.error}<p class="warn" role="alert">{action.error}</p>{/if}
  <Button kind="primary" type="submit" wide busy={action.busy}>{t('form.send')}</Button>
  {#if sheet}<Button kind="quiet" small wide onclick={ondone}>{t('form.keep')}</Button>{/if}
</form>

<style>
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(max(7rem, 40%), 1fr));
    align-items: end;
    gap: 8px 12px;
    min-width: 0;
    margin: 0;
    padding: 4px 0 0;
    border: 0;
    border-top: 1px solid var(--line);
  }
  legend {
    padding: 0 12px 0 0;
    font-size: 1.1875rem;
    font-weight: 700;
  }
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
