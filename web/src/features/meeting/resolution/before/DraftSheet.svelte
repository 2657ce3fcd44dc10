<!-- One draft resolution in the secretary's hands: started, edited beside its comments, saved. -->
<script lang="ts">
  import Trash from '@lucide/svelte/icons/trash-2';
  import { tick, untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { del, get, put } from '$lib/api/client';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import NextStepBar from '$lib/ui/NextStepBar.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from '$texts/vi/draft-before';
  import DoubtMark from '$features/documents/papers/DoubtMark.svelte';
  import { isUnread } from '$features/session/draft/unread';
  import { filled } from '../restructuring';
  import Editor from '../Editor.svelte';
  import Comments from './Comments.svelte';
  import { describeChange, edited, keyed, places, replacing, unplaced } from './drafts';
  import type { PreparedDraft, PreparedDrafts } from './drafts';
  import { originOf, type Origin, type Start } from './imported';
  import ImportNotes from './ImportNotes.svelte';
  import StartDraft from './StartDraft.svelte';

  interface Props {
    session: string;
    /** Without it, the first item that decides a resolution; the server adds one if need be. */
    item?: string;
    convened: boolean;
    listed: PreparedDrafts;
    onchange: (answer: PreparedDrafts) => void;
  }
  let { session, item, convened, listed, onchange }: Props = $props();
  type Stored = Pick<PreparedDraft, 'revision' | 'text'>;

  const url = $derived(`/api/sessions/${session}/drafts` as const);
  const back = $derived(`/phien/${session}`);
  const find = ({ drafts }: PreparedDrafts) => drafts.find((one) => !item || one.item_id === item);
  function storedOf(answer: PreparedDrafts): Stored {
    const { revision = '', text = null } = find(answer) ?? {};
    onchange(answer);
    return { revision, text };
  }

  const base: Stored = untrack(() => find(listed)) ?? { revision: '', text: null };
  const edit = new Edit(base, {
    formOf: (one) => keyed(edited(one.text)),
    reload: async () => storedOf(await get(url)),
    describe: describeChange,
  });
  let origin = $state.raw<Origin>({});
  let starting = $state(!base.text);
  let removing = $state(false);
  let removed = $state(false);
  const saving = new Action();
  const draft = $derived(find(listed));
  const comments = $derived(draft?.comments ?? []);
  const unread = $derived(places(edit.form).find(isUnread));
  const detail = $derived(
    unread ? t('line.unread', unread) : t(convened ? 'line.convened' : 'line.before'),
  );
  const loose = $derived(unplaced(comments, edit.form));

  keepUnsent(
    () => `draft/${item}`,
    () => edit.unsent && { ...edit.unsent, origin },
    (kept) => {
      edit.restore(kept);
      [origin, starting] = [kept.origin, false];
    },
  );

  function start(from: Start) {
    edit.form = keyed(from.continues ? from.text : replacing(edit.form, from.text));
    origin = originOf(from, edit.form);
    starting = false;
    saving.error = '';
  }

  const save = () =>
    saving.run(async () => {
      const read = draft?.revision ?? '';
      await edit.save(async (form, { revision, text }) => {
        const merged = revision === read ? undefined : keyed(edited(text)).parts;
        const body = {
          text: filled(form, merged),
          item_id: item,
          continues: origin.continues,
          revision,
        };
        return storedOf(await put(url, body));
      });
      origin = {};
    });

  async function remove() {
    await del(`${url}/${draft?.item_id}`);
    removed = true;
    await tick();
    go(back, { replace: true });
  }
</script>

<Unsaved when={() => edit.dirty && !removed} />
<main>
  {#if starting}
    <h2>{t('start.title')}</h2>
    {#if edit.form.parts.length}<p>{t('start.replaces')}</p>{/if}
    <StartDraft {session} onstart={start} />
    {#if edit.form.parts.length}
      <div><Button small onclick={() => (starting = false)}>{t('start.keep')}</Button></div>
    {/if}
  {:else}
    <ImportNotes bind:origin bind:text={() => edit.form, (text) => (edit.form = keyed(text))} />
    <div class="paper">
      <Editor
        {session}
        mode="resolution"
        bind:value={() => edit.form, (text) => (edit.form = keyed(text))}
        people={listed.people.filter((one) => one.summoned)}
        relabels
      >
        {#snippet beside(row)}
          {#each origin.doubts?.[row] ?? [] as doubt, at (at)}<DoubtMark {doubt} />{/each}
          <Comments comments={comments.filter((one) => one.part_id === row)} />
        {/snippet}
      </Editor>
    </div>
    {#if loose.length}
      <section>
        <h2>{t('comment.others')}</h2>
        <Comments comments={loose.map((one) => (one.quote ? { ...one, since: 'deleted' } : one))} />
      </section>
    {/if}
    <OthersChanges {edit} />
    <div class="more">
      <Button small kind="quiet" onclick={() => (starting = true)}>{t('start.again')}</Button>
      {#if draft?.text}
        <Button small kind="quiet" onclick={() => (removing = true)}>
          {#snippet icon()}<Trash size={18} />{/snippet}
          {t('remove')}
        </Button>
      {/if}
    </div>
  {/if}
</main>
{#if !starting}
  <NextStepBar
    title={saving.error || t(edit.dirty ? 'unsaved' : 'saved')}
    detail={saving.error ? '' : detail}
    refused={!!saving.error}
    brief={edit.dirty && !saving.error && !unread}
  >
    {#snippet step()}
      {#if edit.dirty}
        <Button kind="primary" busy={saving.busy} onclick={save}>
          {t(convened ? 'saveAndSend' : 'save')}
        </Button>
      {:else}
        <Button href={back}>{t('back')}</Button>
      {/if}
    {/snippet}
  </NextStepBar>
{/if}
{#if removing}
  <FormDialog
    title={t('remove.sure', { title: draft?.text?.title ?? '' })}
    act={t('remove')}
    cancel={t('cancel')}
    onact={remove}
    onclose={() => (removing = false)}
  >
    <p>{t(convened ? 'remove.convened' : 'remove.before')}</p>
  </FormDialog>
{/if}

<style>
  main {
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 16px;
    width: 100%;
    max-width: 900px;
    margin: 0 auto;
    padding: 20px var(--side) 40px;
  }
  .paper {
    padding: 24px 32px;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  section h2 {
    font-size: 1.125rem;
  }
  .more {
    display: flex;
    flex-wrap: wrap;
    gap: 12px;
  }
  @media (max-width: 599px) {
    .paper {
      margin: 0 calc(-1 * var(--side));
      padding: 12px;
      border-width: 1px 0;
      border-radius: 0;
    }
  }
</style>
