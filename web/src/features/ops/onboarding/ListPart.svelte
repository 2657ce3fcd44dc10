<!-- The import of a list, for an administrator or a leader. The worker checks it, and imports it once confirmed. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post } from '$lib/api/client';
  import { upload } from '$lib/api/files';
  import type { ListCounts, ListFinding } from '$lib/api/types';
  import { interpolate, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { bytes, number } from '$lib/i18n/written';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FileButton from '$lib/ui/FileButton.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { onboarding } from '$texts/vi/onboarding';
  import { addressOf } from '../parts';
  import { SPREADSHEETS } from '$features/accounts/people/spreadsheets';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import Counts from './Counts.svelte';
  import ListedCells from './ListedCells.svelte';

  interface Props {
    /** Given by the checklist, which says what comes before and after the import. */
    step?: { isNext: boolean; onimported: () => unknown };
    /** Given for a leader, who imports only this cell's members. */
    cell?: string;
  }
  let { step, cell }: Props = $props();

  const t = texts(onboarding);
  /** As the server takes it. */
  const most = $derived((cell ? 5 : 30) * 1024 * 1024);
  const url = $derived(cell ? (`/api/cells/${cell}/list` as const) : '/api/admin/list');
  const atCommittee = self.installation?.kind === 'committee';
  const help = $derived(
    cell ? 'list.help.leader' : atCommittee ? 'list.help.committee' : 'list.help',
  );

  const list = resource(() => get(url));
  const latest = $derived(list.value?.latest);
  const working = $derived(latest?.state === 'checking' || latest?.state === 'importing');
  list.poll(() => working && 1500);
  const summary = $derived(working ? null : latest?.summary);
  const counts = $derived(
    (Object.entries(summary?.counts ?? {}) as [keyof ListCounts, number][]).filter(([, n]) => n),
  );
  const changes = $derived(counts.some(([name]) => name !== 'unchanged' && name !== 'passed'));

  const main = $derived(!step || step.isNext ? 'primary' : 'second');
  const asks = $derived(summary?.asks_kind || summary?.asks_cell);
  const imported = $derived(latest?.state === 'imported');
  $effect(() => {
    if (imported) untrack(() => step?.onimported());
  });

  const action = new Action({ stepUp: true });
  let file = $state.raw<File | null>(null);
  let sent = $state(0);
  let sentKind = '';
  /** For a file that names no cell. */
  let cellName = $state('');

  const OFFICES = ['secretary', 'deputy', 'none'] as const;
  /** The answers by unclear title. They also apply to a corrected file. */
  const stored = $derived((latest?.state !== 'imported' && latest?.offices) || {});
  const edited = $state<Record<string, string | undefined>>({});
  const offices = $derived({ ...stored, ...edited });
  const unclear = $derived(
    latest?.state === 'checked'
      ? [...Object.keys(stored), ...(summary?.unclear_offices ?? [])]
      : [],
  );

  async function send(chosen: File, kind = '') {
    if (chosen.size > most) {
      action.error = t('list.too_large', { most: bytes(most) });
      return;
    }
    if (chosen !== file) cellName = '';
    file = chosen;
    sent = 0;
    sentKind = kind;
    const form = new FormData();
    form.append('file', chosen);
    form.append('kind', kind);
    form.append('cell', cellName);
    form.append('offices', JSON.stringify(offices));
    await action.run(async () => {
      list.value = await upload(url, form, (part) => (sent = part));
    }, 'send');
  }

  const confirm = (id: string) =>
    action.run(async () => (list.value = await post(`${url}/import`, { id })));

  const where = ({ sheet, line, name }: ListFinding) =>
    [sheet, line && t('list.line', { line }), name].filter(Boolean).join(', ');
</script>

{#if !step}
  <p>{t(help)}</p>
{/if}
<div class="acts">
  <FileButton
    label={t(latest ? 'list.choose.other' : 'list.choose')}
    accept={SPREADSHEETS}
    disabled={action.busy}
    primary={main === 'primary' && (!latest || (!!summary?.errors && !(file && asks)))}
    onchoose={send}
  />
  <Button small kind="quiet" href="{url}/template" download="">
    {t('list.template')}
  </Button>
  {#if step}<Button small kind="quiet" href={addressOf('cells')}>{t('list.by_hand')}</Button>{/if}
</div>
<ErrorText text={action.error || list.error} />

{#if action.running === 'send'}
  <Banner kind="quiet" title={t('list.sending', { percent: Math.round(sent * 100) })} />
{:else if latest}
  <h3 aria-level={cell ? 2 : 3}>{latest.file_name}</h3>
  {#if latest.state === 'checking' || latest.state === 'importing'}
    <Banner kind="quiet" title={t(`list.${latest.state}`)}>
      {t(cell ? 'list.wait.leader' : 'list.wait')}
    </Banner>
  {:else if summary}
    {#if summary.asks_cell && file}
      <Field
        label={t('list.cell')}
        hint={t('list.cell.hint')}
        maxlength={120}
        bind:value={cellName}
      />
    {:else if summary.errors}
      <Banner title={t('list.errors', { n: number(summary.errors) })}>
        {t('list.errors.next')}
      </Banner>
    {:else if latest.state === 'imported'}
      {const at = $derived(latest.changed_at)}
      <Banner kind="ok" title={t('list.imported', { time: clock(at), day: day(at) })} />
    {:else}
      <p class="meta" role="status">{t(changes ? 'list.checked' : 'list.same')}</p>
    {/if}
    {#if !summary.errors}
      <ListedCells cells={summary.cells ?? []} />
      <Counts
        counts={counts.map(([name, n]) => ({
          n,
          label: interpolate(onboarding[`count.${name}`], { n }),
        }))}
      />
    {/if}
    {#if summary.notes.length}
      <ul class="notes">
        {#each summary.notes as note, i (i)}<li>{note}</li>{/each}
      </ul>
    {/if}
    {#each unclear as title (title)}
      <Select
        label={t('list.office', { title })}
        empty={t('list.office.open')}
        options={OFFICES.map((value) => ({ value, label: t(`list.office.${value}`) }))}
        bind:value={() => offices[title] ?? '', (answer) => (edited[title] = answer || undefined)}
      />
    {/each}
    <div class="acts">
      {#if latest.state === 'imported'}
        {#if !step}<Button
            kind="primary"
            href={cell ? '/dang-vien/vao-duoc' : addressOf('invitations')}
          >
            {t('list.invite')}
          </Button>{/if}
      {:else if summary.asks_kind && file}
        <Button kind={main} onclick={() => file && send(file, 'official')}>
          {t('list.all_official')}
        </Button>
      {:else if (summary.asks_cell && file) || unclear.some((title) => offices[title] !== stored[title])}
        {#if file}
          <Button kind={main} onclick={() => file && send(file, sentKind)}>
            {t('list.check_again')}
          </Button>
        {:else}
          <FileButton label={t('list.choose.again')} accept={SPREADSHEETS} onchoose={send} />
        {/if}
      {:else if changes && !summary.errors}
        <Button kind={main} busy={action.busy} onclick={() => confirm(latest.id)}>
          {t('list.import')}
        </Button>
      {/if}
      {#if (summary.total_findings ?? 0) > 1}
        <Button small kind="quiet" href="{url}/findings" download="">
          {t('list.findings', { n: number(summary.total_findings ?? 0) })}
        </Button>
      {/if}
    </div>
    {#if summary.findings.length && !(summary.asks_cell && file)}
      <Rows>
        {#each summary.findings as one, i (i)}
          <li>
            <div>
              <span class="meta">
                <b class={one.severity}>{t(`severity.${one.severity}`)}</b>
                {where(one)}
              </span>
              <span>{one.text}</span>
            </div>
          </li>
        {/each}
      </Rows>
    {/if}
  {/if}
{/if}
<StepUp {action} />

<style>
  h3 {
    overflow-wrap: anywhere;
  }
  .acts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
  }
  .notes {
    display: grid;
    gap: 4px;
    padding-left: 1.2em;
    list-style: disc;
  }
  .error {
    color: var(--warn);
  }
</style>
