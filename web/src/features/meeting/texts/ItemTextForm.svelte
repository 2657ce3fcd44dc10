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
  import { describeChange, keyed } from '../resolution/before/drafts';
  import Editor from '../resolution/Editor.svelte';
  import { filled } from '../resolution/restructuring';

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

  const url = $derived(`/api/sessions/${session}/texts/${item}` as const);
  const edit = new Edit(
    untrack(() => text),
    { formOf: (one) => formWith(one.parts), reload: () => get(url), describe: describeChange },
  );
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
      edit.save((form, { revision }) => put(url, { parts: filled(form).parts, revision }));
    if (edit.dirty && !(await action.run(save))) return;
    await tick();
    go(`/phien/${session}`);
  }
</script>

<Unsaved when={() => edit.dirty} />
<section>
  <h2>{t('title')}</h2>
  <p class="second">{t('hint')} {t(text.sent ? 'sent' : 'unsent')}</p>
  <div class="paper" onpaste={pasted}>
    <Editor bind:value={() => edit.form, (typed) => (edit.form = keyed(typed))}>
      {#snippet beside(row)}
        {#each doubts[row] ?? [] as doubt, at (at)}<DoubtMark {doubt} />{/each}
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
  <ErrorText text={action.error} />
  <Button kind="primary" wide busy={action.busy} onclick={finish}>{t('done')}</Button>
</div>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 4px;
  }
  h2 {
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
