<!-- A leader's import into their own cell: every row is validated before anything is written. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Info from '@lucide/svelte/icons/info';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { CsvLine, CsvPreview } from '$lib/api/types';
  import { cell as own } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { characterChanges } from '$lib/i18n/characters';
  import { bytes } from '$lib/i18n/written';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Card from '$lib/ui/Card.svelte';
  import WorkHeader from '$lib/ui/WorkHeader.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FileButton from '$lib/ui/FileButton.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';
  import StepUp from '../identity/StepUp.svelte';
  import { SPREADSHEETS } from './spreadsheets';

  const cell = own.id;
  const roster = '/dang-vien';
  const t = texts(convene);
  /** As the server takes it. */
  const MOST = 5 * 1024 * 1024;
  let text = $state('');
  let file = $state.raw<{ name: string; bytes: string } | null>(null);
  let kind = $state<'official' | 'probationary' | ''>('');
  /** Of the cells that the list names, the one whose rows are taken. */
  let only = $state('');
  let preview = $state.raw<CsvPreview | null>(null);
  let written = $state(false);
  /** The server asks for the second factor when somebody on the list is a returning member. */
  const action = new Action({ stepUp: true });

  /** Read on the server, which knows what spreadsheets and old programs write. */
  async function choose(chosen: File) {
    text = only = action.error = '';
    file = preview = null;
    if (chosen.size > MOST) {
      action.error = t('csv.too_large', { most: bytes(MOST) });
    } else {
      file = { name: chosen.name, bytes: await base64(chosen) };
      await loadPreview();
    }
  }

  const base64 = (chosen: File) =>
    new Promise<string>((resolve, reject) => {
      const reader = new FileReader();
      reader.onload = () => resolve(String(reader.result).replace(/^[^,]*,/, ''));
      reader.onerror = () => reject(reader.error ?? new Error(chosen.name));
      reader.readAsDataURL(chosen);
    });

  async function loadPreview() {
    if (!text.trim() && !file) {
      action.error = t('csv.empty');
      return;
    }
    await send('/csv/preview');
  }

  const send = (where: '/csv/preview' | '/csv', without_wrong = false) =>
    action.run(async () => {
      judged = kind + only;
      preview = await post(`/api/cells/${cell}/members${where}`, {
        ...(text.trim() ? { text } : { file: file?.bytes }),
        kind: kind || null,
        only_cell: only,
        notes_shown: true,
        without_wrong,
      });
      written = where === '/csv' && (!preview.errors || without_wrong);
    });

  const right = $derived(preview ? preview.lines.length - preview.errors : 0);
  const asksCell = $derived(!!preview?.cells.length && !preview.cells.includes(only));
  const ready = $derived(!!preview && !preview.errors && right > 0 && !written);
  // What has to be mended or looked at comes first: a phone shows three lines.
  const noted = (line: CsvLine) =>
    line.notes.length || characterChanges(line.name).unprintable.length;
  const weight = (line: CsvLine) => (line.errors.length ? 0 : noted(line) ? 1 : 2);
  const lines = $derived([...(preview?.lines ?? [])].sort((a, b) => weight(a) - weight(b)));
  // What was judged is what is written: after a change it must be judged again.
  $effect(() => {
    if (text.trim()) file = null;
    if (text.trim()) only = '';
    preview = null;
    written = false;
  });

  let judged = ''; // the kind and cell that the preview was made with
  $effect(() => {
    if (!action.busy && kind + only !== judged && untrack(() => preview)) void loadPreview();
  });

  const kinds = (['official', 'probationary'] as const).map((value) => ({
    value,
    label: t(`member.kind.${value}`),
  }));
  const done = $derived.by(() => {
    if (!preview) return '';
    if (preview.errors) return t('csv.left_out', { n: right, wrong: preview.errors });
    return preview.written ? t('csv.done', { n: preview.written }) : t('csv.nothing_new');
  });
</script>

<Unsaved when={() => !!text.trim() && !written} />
<svelte:head><title>{t('csv.title')}</title></svelte:head>

<WorkHeader title={t('csv.title')} back={roster} backLabel={t('csv.back')} />
<main>
  <p>{t('csv.help')}</p>
  <FileButton
    label={t('csv.choose')}
    accept={SPREADSHEETS}
    disabled={action.busy}
    hint={file ? t('csv.chosen', { name: file.name }) : ''}
    onchoose={choose}
  />
  <Field label={t('csv.or_paste')} bind:value={text} rows={preview ? 2 : 6} />
  {#if action.error}<Banner urgent title={action.error} />{/if}
  {#each preview?.guesses ?? [] as guess (guess)}<Banner title={guess} />{/each}
  {#if preview?.cells.length && !written}
    {#if asksCell}<Banner title={preview.lines[0]?.errors[0] ?? ''} />{/if}
    <Select
      label={t('csv.only_cell')}
      bind:value={only}
      options={preview.cells.map((value) => ({ value, label: value }))}
      empty={t('csv.only_cell.choose')}
    />
  {/if}
  {#if preview?.notes.length}
    <section aria-label={t('csv.understood')}>
      <ul class="notes">
        {#each preview.notes as note (note)}<li>{note}</li>{/each}
      </ul>
    </section>
  {/if}
  {#if preview && (preview.asks_kind || kind)}
    <Select
      label={t('csv.all_are')}
      bind:value={kind}
      options={kinds}
      empty={t('csv.all_are.choose')}
    />
  {/if}
  {#if preview?.lines.length && !asksCell}
    <Card rows>
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div class="scroll" tabindex="0" role="region" aria-label={t('csv.preview')}>
        <table>
          <thead>
            <tr>
              <th>{t('csv.line')}</th>
              <th>{t('csv.name')}</th>
              <th>{t('csv.phone')}</th>
              <th>{t('csv.kind')}</th>
              <th>{t('csv.verdict')}</th>
            </tr>
          </thead>
          <tbody>
            {#each lines as line (line.line)}
              <tr class={{ bad: line.errors.length }}>
                <td>{line.line}</td>
                <td class="name">{line.name}</td>
                <td>{line.phone}</td>
                <td>{line.kind}</td>
                <td class="verdict">
                  {#if line.errors.length}
                    <ul class="errors">
                      {#each line.errors as error, i (i)}
                        <li><TriangleAlert size={18} />{error}</li>
                      {/each}
                    </ul>
                  {:else if line.notes.length}
                    {#each line.notes as note (note)}
                      <span class="note"><Info size={18} />{note}</span>
                    {/each}
                  {:else}
                    <span class="ok"><Check size={18} />{t('csv.ok')}</span>
                  {/if}
                  <CharacterNotice text={line.name} />
                </td>
              </tr>
            {/each}
          </tbody>
        </table>
      </div>
    </Card>
  {/if}
</main>
{#if written}
  <NextStepBar title={done}>
    {#snippet step()}<Button href={roster}>{t('csv.back')}</Button>{/snippet}
  </NextStepBar>
{:else if asksCell}
  <NextStepBar title={t('csv.only_cell.choose')} />
{:else if preview}
  <NextStepBar
    title={preview.errors
      ? t('csv.errors', { n: preview.errors })
      : preview.guesses.length
        ? t('csv.look')
        : t('csv.fine', { n: preview.lines.length })}
    refused={preview.errors > 0}
  >
    {#snippet others()}
      {#if preview?.errors && right}
        <Button busy={action.busy} onclick={() => send('/csv', true)}
          >{t('csv.only_right', { n: right })}</Button
        >
      {/if}
    {/snippet}
    {#snippet step()}
      <Button
        kind="primary"
        busy={action.busy}
        quietReason
        blocked={ready ? '' : t('csv.errors', { n: preview?.errors ?? 0 })}
        onclick={() => send('/csv')}
      >
        {t('csv.import', { n: preview?.lines.length ?? 0 })}
      </Button>
    {/snippet}
  </NextStepBar>
{:else}
  <NextStepBar title={t('csv.preview')}>
    {#snippet step()}
      <Button kind="primary" busy={action.busy} onclick={loadPreview}>{t('csv.preview')}</Button>
    {/snippet}
  </NextStepBar>
{/if}
<StepUp {action} />

<style>
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 16px;
    width: 100%;
    max-width: 1080px;
    margin: 0 auto;
    padding: 20px 24px 40px;
  }
  .scroll {
    overflow-x: auto;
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
    vertical-align: top;
  }
  th {
    background: var(--sunken);
    font-weight: 600;
  }
  /* On a phone each line stands by itself: what is wrong with it must be seen without scrolling. */
  @media (max-width: 599px) {
    thead {
      display: none;
    }
    tr {
      display: flex;
      flex-wrap: wrap;
      gap: 2px 12px;
      padding: 10px 14px;
      border-bottom: 1px solid var(--line);
    }
    td {
      padding: 0;
      border: 0;
    }
    .name {
      flex: 1;
      min-width: 70%;
      font-weight: 600;
    }
    .verdict {
      flex-basis: 100%;
    }
  }
  .bad {
    background: var(--warn-tint);
  }
  .notes {
    display: grid;
    gap: 4px;
    padding-left: 1.2em;
    list-style: disc;
  }
  .errors li,
  .note,
  .ok {
    display: flex;
    gap: 8px;
  }
  .errors li,
  .ok {
    font-weight: 600;
  }
  .errors li {
    color: var(--warn);
  }
  .ok {
    color: var(--ok);
  }
</style>
