<!-- Proposes an amendment to one part: one's own, or one that a member has spoken or commented. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { Unsent } from '$lib/state/unsent.svelte';
  import { textOf, type Draft } from '$features/session/protocol/draft';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import { t } from '$texts/vi/draft-stage';
  import PersonSelect from '$features/session/console/PersonSelect.svelte';
  import DraftTable from '$features/session/draft/DraftTable.svelte';
  import { branch, isFootnote } from '$features/session/draft/tree';
  import { MOST } from '$features/session/draft/editing';
  import type { DraftComment } from './before/drafts';
  import { ApiError } from '$lib/api/client';
  import Radios from '$lib/ui/Radios.svelte';

  interface Props {
    live: LiveSession;
    draft: Draft;
    part: string;
    place: string;
    comment?: DraftComment;
    onclose: () => void;
  }
  let { live, draft, part, place, comment, onclose }: Props = $props();
  const ACTIONS = ['change', 'add', 'inside', 'delete'] as const;
  const { stands, kept } = untrack(() => {
    const text = draft.parts.find((one) => one.id === part)?.text ?? '';
    const key = `amendment/${live.session}/${draft.id}/${comment?.id ?? part}`;
    const blank = {
      action: (comment ? '' : 'change') as (typeof ACTIONS)[number] | '',
      change: null as string | null,
      add: comment?.text ?? '',
      cell: null as [number, number] | null,
    };
    return { stands: text, kept: new Unsent(key, blank) };
  });
  /** Shown above the field if it changes while the member types. */
  const now = $derived(draft.parts.find((one) => one.id === part)?.text ?? '');
  const touched = $derived(branch(textOf(draft), part));
  const rows = $derived(touched[0]?.rows);
  const nests = $derived(
    touched[0]?.label && touched[0].kind !== 'section' && !isFootnote(touched[0]),
  );
  const action = $derived(kept.value.action === 'inside' ? 'add' : kept.value.action);
  const text = $derived(!action || action === 'delete' ? '' : (kept.value[action] ?? stands));
  const present = $derived(
    live.view?.people.filter((one) => one.attendance === 'present' && one.id !== live.view?.me),
  );
  let person = $state(untrack(() => comment?.person ?? ''));
  const sending = new Action();

  async function send() {
    if (!action) throw new ApiError('incomplete', t('how.missing'));
    const { id: item, version } = draft;
    const body = {
      item,
      version,
      action,
      part,
      text,
      inside: kept.value.action === 'inside',
      cell: kept.value.cell ?? null,
      person: person || null,
      comment: comment?.id ?? null,
    };
    await live.give('propose-amendment', body);
    kept.forget();
    onclose();
  }
</script>

<FormDialog
  title={t('proposeTitle', { place: place[0]!.toLowerCase() + place.slice(1) })}
  act={t(sending.busy ? 'sending' : 'propose')}
  cancel={t('cancel')}
  action={sending}
  onact={send}
  {onclose}
>
  {#if comment}<p class="second">{t('comment.said', { text: comment.text })}</p>{/if}
  <Radios
    label={t('how')}
    options={ACTIONS.filter((one) => nests || one !== 'inside').map((value) => ({
      value,
      label: t(`how.${value}`),
    }))}
    bind:value={() => kept.value.action, (action) => (kept.value = { ...kept.value, action })}
  />
  {#if now !== stands}<p role="alert"><b>{t('changedMeanwhile')}</b> {now}</p>{/if}
  {#if action === 'delete'}
    {#each touched as one (one.id)}<p><del>{one.label} {one.text}</del></p>{/each}
  {:else if rows && action === 'change' && !kept.value.cell}
    <p>{t('chooseCell')}</p>
    <section>
      <DraftTable {rows}>
        {#snippet cell(words, y, x)}
          <button
            type="button"
            onclick={() => (kept.value = { ...kept.value, cell: [y, x], change: words })}
          >
            {words || '…'}
          </button>
        {/snippet}
      </DraftTable>
    </section>
  {:else if action}
    <Field
      label={t(`words.${action}`)}
      rows={rows ? 2 : 5}
      maxlength={MOST.part}
      bind:value={() => text, (words) => (kept.value = { ...kept.value, [action]: words })}
    />
    <CharacterNotice {text} />
    {#if rows && action === 'change'}
      {const [y, x] = $derived(kept.value.cell!)}
      <p class="second">
        {#each rows[y] ?? [] as cell, at (at)}{at ? ' | ' : ''}{#if at === x}<b>
              {cell.text || '…'}
            </b>{:else}{cell.text}{/if}{/each}
      </p>
      <Button kind="quiet" small onclick={() => (kept.value = { ...kept.value, cell: null })}>
        {t('otherCell')}
      </Button>
    {/if}
  {/if}
  {#if comment}
    <p class="second">{t('comment.public', { name: comment.name })}</p>
  {:else if live.may('edit-draft') && present}
    <PersonSelect people={present} label={t('proposer')} empty={t('myself')} bind:value={person} />
  {/if}
</FormDialog>

<style>
  button {
    width: 100%;
    min-height: 48px;
    padding: 4px 8px;
    border: 0;
    background: none;
    text-align: left;
  }
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
