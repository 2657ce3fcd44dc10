<!-- Editing the draft during the session. Saving makes a version; others' versions are merged in. -->
<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get } from '$lib/api/client';
  import { Edit } from '$lib/state/edit.svelte';
  import { draftOf } from '$features/session/protocol/draft';
  import type { LiveSession } from '$features/session/protocol/live.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import { t } from '$texts/vi/draft-stage';
  import PersonSelect from '$features/session/console/PersonSelect.svelte';
  import { describeChange, keyed } from './before/drafts';
  import { filled } from './restructuring';
  import Editor from './Editor.svelte';
  import { readOf, unsavedOf, type Read } from './unsaved.svelte';

  interface Props {
    live: LiveSession;
    /** The part to put the cursor into. */
    part: string | null;
    beside: Snippet<[string]>;
  }
  let { live, part, beside }: Props = $props();
  const unsaved = untrack(() => unsavedOf(live));
  const begun = untrack(() => unsaved.value!);
  const { item } = begun;
  const people = $derived(live.view?.people ?? []);
  const draft = $derived(draftOf(live.view, item));
  const action = new Action();
  let read = $state.raw(begun.read);
  let askedBy = $state(begun.askedBy);
  let dropping = $state(false);

  const edit = new Edit(begun.read, {
    formOf: ({ text }: Read) => keyed(text),
    // The refusal can arrive before the update that brings the newer version.
    reload: async () => (read = readOf(await get(`/api/sessions/${live.session}/view`), item)),
    describe: describeChange,
  });
  edit.form = keyed(begun.typed);

  $effect(() => {
    const newest = readOf(live.view, item);
    untrack(() => {
      if (newest.version > read.version && edit.absorb(newest)) read = newest;
    });
  });

  $effect(() => {
    const now = { ...begun, read, typed: $state.snapshot(edit.form), askedBy };
    untrack(() => unsaved.value && (unsaved.value = now));
  });

  /** The console then hides its bar, and saving is the step that follows a change. */
  const isNextStep = $derived(
    live.view?.next.act?.command === 'edit-draft' && !live.view.next.first,
  );

  const close = async () => void (unsaved.value = null);

  const save = () =>
    action.run(async () => {
      const open = draft?.amendments.find(
        ({ id, fate }) => id === begun.amendment && fate === 'open',
      );
      await edit.save(async (form, { version, text }) => {
        const whose = { asked_by: askedBy || null, amendment: open?.id ?? null };
        await live.give('edit-draft', {
          item,
          version,
          text: filled(form, keyed(text).parts),
          ...whose,
        });
      });
      await close();
    });

  function cursor(page: HTMLElement) {
    const { tasks } = begun.typed;
    const added = tasks.find((task) => !begun.read.text.tasks.some(({ id }) => id === task.id));
    const task = added ?? tasks.find(({ unsettled }) => unsettled);
    const at = untrack(() => part) ?? task?.id ?? begun.typed.parts[0]?.id;
    const question = page.querySelector<HTMLElement>(`[data-task="${at}"]`);
    if (question && !added) {
      question.focus({ preventScroll: true });
      // Its answers are at its end, and the words that it asks about are above it.
      question.scrollIntoView({ block: 'end' });
      return;
    }
    const field = `textarea[id$="-${at}"], [data-task="${at}"] :is(select, input, button)`;
    page.querySelector<HTMLElement>(field)?.focus();
  }
</script>

{#if draft?.state === 'voting' || draft?.state === 'adopted'}
  <Banner title={t(`unsaved.${draft.state}`, { version: draft.version })} />
{:else if draft && draft.version > read.version && !action.busy}
  <Banner title={t('overtaken', draft)} />
{/if}
<!-- Words typed while a save is on its way would be lost when it succeeds. -->
<div class="text" inert={action.busy} {@attach cursor}>
  <Editor
    session={live.session}
    mode="resolution"
    bind:value={() => edit.form, (value) => (edit.form = keyed(value))}
    {people}
    {beside}
  />
  {#if !begun.amendment}
    <PersonSelect {people} label={t('askedBy')} empty={t('askedByNobody')} bind:value={askedBy} />
  {/if}
  <OthersChanges {edit} />
</div>
<div class="foot" data-editing>
  <ErrorText text={action.error} />
  <p class="meta" role="status">{t(action.busy ? 'saving' : 'onlyHere')}</p>
  <Button kind="quiet" small onclick={() => (edit.dirty ? (dropping = true) : close())}>
    {t('cancel')}
  </Button>
  <Button
    kind={isNextStep && edit.dirty ? 'primary' : 'second'}
    small
    busy={action.busy}
    onclick={save}
  >
    {t('save')}
  </Button>
</div>
{#if dropping}
  <FormDialog
    title={t('dropTitle')}
    act={t('drop')}
    cancel={t('keepTyping')}
    onact={close}
    onclose={() => (dropping = false)}
  >
    <p>{t('dropWhy')}</p>
  </FormDialog>
{/if}

<style>
  .text {
    --tools-top: -8px; /* covers the padding */
    position: relative;
    flex: 1;
    display: flex;
    flex-direction: column;
    gap: 12px;
    min-height: 8rem;
    padding: 8px clamp(8px, 4%, 44px) 16px;
    overflow-y: auto;
    font-size: 1.25rem;
  }
  .foot {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: 4px 10px;
    padding: 6px 12px;
    border-top: 1px solid var(--line);
  }
  .meta {
    flex: 1 1 14rem;
  }
</style>
