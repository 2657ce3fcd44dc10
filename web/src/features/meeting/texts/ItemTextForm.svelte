<!-- An item's text in its author's hands: typed, pasted or taken from an attachment, and saved. -->
<script lang="ts">
  import Paperclip from '@lucide/svelte/icons/paperclip';
  import { tick, untrack } from 'svelte';
  import { get, post, put } from '$lib/api/client';
  import type { components } from '$lib/api/schema';
  import { go } from '$lib/browser/router.svelte';
  import { Action } from '$lib/state/action.svelte';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/item-text';
  import DoubtMark from '$features/documents/papers/DoubtMark.svelte';
  import { newId, type EditedPart } from '$features/session/draft/editing';
  import Earlier from '../followup/Earlier.svelte';
  import { describeChange, keyed } from '../resolution/before/drafts';
  import Editor from '../resolution/Editor.svelte';
  import { filled } from '../resolution/restructuring';
  import { OldSentences } from './old-sentences.svelte';

  type S = components['schemas'];
  interface Props {
    session: string;
    item: string;
    text: S['PreparedItemText'];
  }
  let { session, item, text }: Props = $props();

  /** Something to type into. */
  const BLANK: EditedPart[] = [{ id: 'first', kind: 'paragraph', text: '', label: '' }];
  const formWith = (parts: EditedPart[]) =>
    keyed({ title: '', parts: parts.length ? parts : BLANK, tasks: [] });

  const formOf = ({ parts, earlier_parts = [] }: S['PreparedItemText']) =>
    formWith(parts.length ? parts : earlier_parts);

  const url = $derived(`/api/sessions/${session}/texts/${item}` as const);
  const edit = new Edit(
    untrack(() => text),
    { formOf, reload: () => get(url), describe: describeChange },
  );
  const old = untrack(() => new OldSentences(text.earlier_parts ?? [], text.parts));
  const oldCount = $derived(old.count(edit.form.parts));
  const isChanged = $derived(edit.dirty || old.touched);
  const action = new Action();
  const isEmpty = $derived(!filled(edit.form).parts.length);
  let doubts = $state.raw<NonNullable<S['ImportedItemText']['doubts']>>({});

  keepUnsentEdit(() => `item-text/${item}`, edit);

  const append = (source: Partial<S['ItemTextSource']>) =>
    action.run(async () => {
      const imported = await post(`${url}/import`, { text: '', ...source });
      const prefix = newId();
      const added = imported.parts.map((part) => ({
        ...part,
        id: prefix + part.id,
        parent: part.parent && prefix + part.parent,
      }));
      const found = Object.entries(imported.doubts ?? {});
      doubts = { ...doubts, ...Object.fromEntries(found.map(([id, each]) => [prefix + id, each])) };
      old.keep(added);
      edit.form = formWith([...filled(edit.form).parts, ...added]);
    });

  /** Several lines that are pasted into the empty last field become paragraphs and lists. */
  function pasted(event: ClipboardEvent & { currentTarget: HTMLElement }) {
    const words = event.clipboardData?.getData('text/plain').trim() ?? '';
    const lastField = [...event.currentTarget.querySelectorAll('textarea')].at(-1);
    if (!words.includes('\n') || event.target !== lastField || lastField.value) return;
    event.preventDefault();
    void append({ text: words });
  }

  async function finish() {
    const save = () =>
      edit.save((form, { revision }) => {
        const { parts } = filled({ ...form, parts: old.without(form.parts) });
        return put(url, { parts, revision });
      });
    if (isChanged && !(await action.run(save))) return;
    old.touched = false;
    await tick();
    go(`/phien/${session}`);
  }
</script>

<Unsaved when={() => isChanged} />
{#if text.tasks?.length}<section><Earlier {session} tasks={text.tasks} /></section>{/if}
<section>
  <h2>{t('title')}</h2>
  <p class="second">
    {t(text.earlier_parts?.length && !text.parts.length ? 'old.hint' : 'hint')}
    {t(text.sent ? 'sent' : 'unsent')}
  </p>
  <div class="paper" onpaste={pasted}>
    <Editor
      {session}
      mode="item-text"
      bind:value={() => edit.form, (typed) => (edit.form = keyed(typed))}
      {old}
    >
      {#snippet beside(row)}
        {#each doubts[row] ?? [] as doubt, at (at)}<DoubtMark {doubt} />{/each}
        {const table = $derived(edit.form.parts.find(({ id }) => id === row))}
        {#if table && old.isOldTable(table)}
          <Button small onclick={() => old.keep([table])}>{t('old.keepTable')}</Button>
        {/if}
      {/snippet}
    </Editor>
  </div>
</section>
<div class="more">
  {#each text.sources as { id, name } (id)}
    <Button small kind="quiet" onclick={() => append({ document: id })}>
      {#snippet icon()}<Paperclip size={18} />{/snippet}
      {t('take', { name })}
    </Button>
  {/each}
  {#if !isEmpty}
    <Button small kind="quiet" onclick={() => (edit.form = formWith([]))}>{t('clear')}</Button>
  {/if}
</div>
<OthersChanges {edit} />
<div class="foot">
  {#if oldCount}<p class="old" role="status">{t('old.left', { n: oldCount })}</p>{/if}
  <ErrorText text={action.error} />
  <Button kind="primary" wide busy={action.busy} onclick={finish}>{t('done')}</Button>
</div>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 4px;
  }
  section > :global(h2) {
    font-size: 1.125rem;
  }
  .paper {
    min-height: 12rem;
    margin-top: 4px;
    padding: 4px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
    background: var(--surface);
  }
  .more {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    overflow-wrap: anywhere;
  }
  .old {
    padding-bottom: 8px;
    font-size: 1rem;
    font-weight: 600;
    color: var(--warn);
  }
  .foot {
    position: sticky;
    bottom: 0;
    z-index: 2;
    margin: auto calc(-1 * var(--side)) 0;
    padding: 10px var(--side) calc(10px + var(--safe-bottom));
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
</style>
