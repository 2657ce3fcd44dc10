<!-- The form for the secretary's own text in a document, from which its next version is made. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { get, post, put } from '$lib/api/client';
  import type { SessionUrl } from '$lib/api/routes';
  import type { IssuedDocument, IssuedDocuments } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { fieldValue } from '$texts/vi/edit';
  import CorrectionFields from './CorrectionFields.svelte';
  import { t } from './issued';

  interface Props {
    one: IssuedDocument;
    path: `${SessionUrl}/issued/${string}`;
    onchange: (now: IssuedDocuments) => void;
    ondone: () => void;
  }
  let { one, path, onchange, ondone }: Props = $props();
  const first = untrack(() => one);
  const { places = [], passages = [], name } = first;
  /** A typed subject is later text like any other, so it is offered only to be taken back. */
  const later = places.filter(
    (one) => one.later && (one.key !== 'subject' || one.text !== one.proposed),
  );
  const version = first.versions.length + 1;
  /** Of the text in the form, whatever the page has loaded since. */
  let revision = first.revision;
  const edit = new Edit(first, {
    formOf: ({ places = [], passages = [] }) =>
      Object.fromEntries([...places, ...passages].map(({ key, text }) => [key, text])),
    async reload() {
      const list = path.slice(0, path.lastIndexOf('/')) as `${SessionUrl}/issued`;
      return shown(await get(list));
    },
    describe: ({ path: [key], after }) =>
      fieldValue([...places, ...passages].find((place) => place.key === key)?.label ?? '', after),
  });
  let fixing = $state(false);
  let reason = $state('');
  let unsaved: Unsaved;
  const action = new Action();

  /** Hands the page the newest list, and returns this document from it. */
  function shown(now: IssuedDocuments): IssuedDocument | undefined {
    onchange(now);
    const stored = now.documents.find((other) => other.name === name);
    revision = stored?.revision ?? revision;
    return stored;
  }

  const save = () =>
    edit.save(async (form, read) => {
      const texts = { ...form };
      for (const { key, text } of read.passages ?? []) if (texts[key] === text) delete texts[key];
      return shown(await put(path, { revision, texts }));
    });

  async function preview() {
    await save();
    if (!edit.others.length) document.querySelector('article')?.scrollIntoView();
  }

  async function fix() {
    // Nobody issues another person's changes unread: the dialog closes to show them.
    await save().finally(() => (fixing &&= !edit.others.length));
    if (!fixing) return;
    onchange(await post(path, { revision, version, reason }));
    ondone();
    scrollTo(0, 0);
  }

  keepUnsentEdit(() => `${path}`, edit);
</script>

<Unsaved bind:this={unsaved} when={() => edit.dirty} />
{#snippet fields(list: typeof places)}
  {#each list as { key, label, most } (key)}
    <Field {label} bind:value={edit.form[key]} rows={most < 1000 ? 2 : 3} />
    <CharacterNotice text={edit.form[key]} />
  {/each}
{/snippet}

<p class="second">{t(later.length ? 'write.help.decided' : 'write.help')}</p>
{#if passages.length}
  <fieldset>
    <legend>{t('write.correct')}</legend>
    <p class="meta">{t('write.correct.help')}</p>
    <CorrectionFields {passages} bind:form={edit.form} />
  </fieldset>
{/if}
{#if later.length}
  <fieldset>
    <legend>{t('write.later')}</legend>
    <p class="meta">{t('write.later.help')}</p>
    {@render fields(later)}
  </fieldset>
{/if}
{@render fields(places.filter((place) => !place.later))}
<OthersChanges {edit} />
<ErrorText text={action.error} />
<p class="meta" role="status">{one.revision && !edit.dirty ? t('write.saved') : ''}</p>
<Button wide busy={action.busy} onclick={() => action.run(preview)}>{t('write.save')}</Button>
<Button wide kind="primary" onclick={() => (fixing = true)}>{t('write.fix')}</Button>
{#if one.versions.length}
  <Button kind="quiet" onclick={() => unsaved.before(ondone)}>{t('cancel')}</Button>
{/if}
{#if fixing}
  <FormDialog
    title={t('write.fix')}
    act={t('write.fix.yes', { n: version })}
    cancel={t('cancel')}
    onact={fix}
    onclose={() => (fixing = false)}
  >
    <p>{t('write.fix.help')}</p>
    {#if version > 1}<Field label={t('write.reason')} bind:value={reason} maxlength={500} />{/if}
  </FormDialog>
{/if}

<style>
  fieldset {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    min-width: 0;
    margin: 0;
    padding: 6px 12px 12px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-control);
  }
  legend {
    padding: 0 6px;
    font-weight: 700;
  }
</style>
