<!-- A session's documents: list, upload with progress and preview, replacement and withdrawal. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import FileUp from '@lucide/svelte/icons/file-up';
  import Replace from '@lucide/svelte/icons/replace';
  import Trash from '@lucide/svelte/icons/trash-2';
  import { Action } from '$lib/state/action.svelte';
  import { del, post } from '$lib/api/client';
  import { upload } from '$lib/api/files';
  import type { Document, Preview, SessionDetail } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { bytes } from '$lib/i18n/written';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';
  import {
    ACCEPTED,
    isPdf,
    needsPreview,
    uploadForm,
    validateFiles,
  } from '$features/documents/papers/attachment-files';
  import ReasonDialog from './ReasonDialog.svelte';
  import Withdrawn from '$features/documents/papers/Withdrawn.svelte';
  import { t as k } from '$texts/vi/kinds';
  import type { DraftItem } from '$features/session/agenda';
  import Declare from './Declare.svelte';

  let { session, onchange }: { session: SessionDetail; onchange: () => void } = $props();
  const t = texts(convene);
  let files = $state.raw<File[]>([]);
  let item = $state('');
  let content = $state<DraftItem['content']>('');
  let late = $state('');
  let needsReason = $state(false);
  /** How much of the upload has been sent, from 0 to 1. */
  let part = $state(0);
  const uploading = new Action();
  const removing = new Action();
  let picker = $state<HTMLInputElement | null>(null);
  let withdrawing = $state.raw<Document | null>(null);
  let replacing = $state.raw<Document | null>(null);
  let why = $state('');
  /** The chosen files must be converted, and are shown before they are published. */
  let converts = $state(false);
  let preview = $state.raw<Preview | null>(null);

  const draft = $derived(session.stage === 'draft');
  // Once convened a paper is taken back only with a reason that everybody reads.
  const convened = $derived(session.stage === 'convened' || session.stage === 'waiting');
  const editable = $derived(draft || convened);
  const items = $derived(
    session.items.map((one) => ({ value: one.id, label: `${one.number}. ${one.title}` })),
  );
  const itemName = (id: string | null) => items.find((one) => one.value === id)?.label ?? '';
  // Less than a day to go: the server will want the reason, so ask before the upload.
  const lateNow = $derived(Date.parse(session.starts_at) - Date.now() < 86_400_000 || needsReason);

  function choose(list: FileList | null) {
    files = [...(list ?? [])];
    const unfit = files.length ? validateFiles(files) : null;
    uploading.error = unfit ? t(unfit) : '';
    void needsPreview(files).then(
      (needs) => (converts = needs),
      () => {},
    );
  }

  async function send() {
    const declared = session.items.find((one) => one.id === item)?.contents ?? [];
    if ([content, ...declared].includes('state_secret')) {
      uploading.error = k('secret.paper'); // before a byte of it is sent
      return;
    }
    const unfit = validateFiles(files);
    if (unfit) {
      uploading.error = t(unfit);
      return;
    }
    part = 0;
    await uploading.run(async () => {
      const form = uploadForm(files, fields());
      converts = await needsPreview(files);
      if (!converts && !(await isPdf(files))) return publish(form);
      const read = await upload(
        `/api/sessions/${session.id}/previews`,
        form,
        (now) => (part = now),
      );
      if (converts || read.doubts || read.omitted.length) preview = read;
      else await confirm(read.id);
    });
    if (uploading.code.includes('late_reason')) needsReason = true;
  }

  const fields = () => ({
    item_id: item,
    content,
    late_reason: late.trim(),
    replaces: replacing?.id ?? '',
    reason: replacing ? why.trim() : '',
  });

  const confirm = (id: string) => publish(uploadForm([], { ...fields(), preview: id }));

  async function publish(form: FormData) {
    await upload(`/api/sessions/${session.id}/documents`, form, (now) => (part = now));
    files = [];
    late = content = why = '';
    replacing = preview = null;
    needsReason = converts = false;
    if (picker) picker.value = '';
    onchange();
  }

  function replace(document: Document) {
    replacing = document;
    item = document.item_id ?? '';
    picker?.focus();
  }

  async function withdraw(reason: string) {
    if (!withdrawing) return;
    await post(`/api/sessions/${session.id}/documents/${withdrawing.id}/withdraw`, { reason });
    withdrawing = null;
    onchange();
  }

  const remove = (document: Document) =>
    removing.run(async () => {
      await del(`/api/sessions/${session.id}/documents/${document.id}`);
      onchange();
    });

  export function attachTo(id: string) {
    item = id;
    picker?.focus();
    picker?.form?.scrollIntoView({ block: 'center' });
  }

  function showIfLinked(section: HTMLElement) {
    if (location.hash === '#tai-lieu') section.scrollIntoView();
  }
</script>

<section aria-labelledby="documents-title" {@attach showIfLinked}>
  <h2 id="documents-title">{t('draft.documents')}</h2>
  {#if session.documents.length}
    <Rows>
      {#each session.documents as document (document.id)}
        <li>
          <FileText size={22} />
          <div>
            <a href="/phien/{session.id}/tai-lieu/{document.id}"><b>{document.name}</b></a>
            <span class="meta">
              {t('draft.document.pages', {
                pages: document.pages,
                size: bytes(document.size),
                readers: document.readers,
              })}
            </span>
            {#if document.item_id}<span class="meta">{itemName(document.item_id)}</span>{/if}
            {#if document.late_reason}
              <span class="warn">{t('draft.document.late', { reason: document.late_reason })}</span>
            {/if}
          </div>
          {#if convened}
            <Button small kind="quiet" onclick={() => replace(document)}>
              {#snippet icon()}<Replace size={18} />{/snippet}
              {t('draft.document.replace')}<span class="sr"> {document.name}</span>
            </Button>
          {/if}
          {#if editable}
            <Button
              small
              kind="quiet"
              onclick={() => (draft ? remove(document) : (withdrawing = document))}
            >
              {#snippet icon()}<Trash size={18} />{/snippet}
              {t(draft ? 'draft.document.remove' : 'draft.document.withdraw')}<span class="sr">
                {document.name}
              </span>
            </Button>
          {/if}
        </li>
      {/each}
    </Rows>
  {:else}
    <p class="second">{t('draft.documents.none')}</p>
  {/if}
  <ErrorText text={removing.error} />
  <Withdrawn documents={session.withdrawn} />
  {#each session.withdrawn as { id, name, remains_in } (id)}
    {#if remains_in.length}
      <p role="status">{t('draft.document.remains', { name, groups: remains_in.join(', ') })}</p>
    {/if}
  {/each}
  {#if editable}
    <form
      novalidate
      onsubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <h3>
        {replacing ? t('draft.document.replacing', { name: replacing.name }) : t('draft.upload')}
      </h3>
      <Declare what="paper" bind:value={content} />
      <p class="meta">{t('draft.upload.above')}</p>
      <label class="file">
        <input
          bind:this={picker}
          type="file"
          accept={ACCEPTED}
          multiple
          onchange={(event) => choose(event.currentTarget.files)}
        />
        <span><FileUp size={20} />{t('draft.upload.choose')}</span>
        {#each files as file (file)}
          <span class="meta">{file.name}, {bytes(file.size)}</span>
        {/each}
      </label>
      <Select
        label={t('draft.upload.item')}
        bind:value={item}
        options={items}
        empty={t('draft.upload.whole')}
      />
      {#if replacing}
        <Field label={t('change.reason')} bind:value={why} maxlength={500} required />
      {/if}
      {#if lateNow}
        <Field
          label={t('draft.upload.late')}
          hint={t('draft.upload.late.hint')}
          bind:value={late}
          maxlength={500}
        />
      {/if}
      {#if uploading.busy}
        <div role="status">
          <progress max="1" value={part < 1 ? part : undefined}></progress>
          {part < 1
            ? t('draft.upload.progress', { part: Math.round(part * 100) })
            : t('draft.upload.working')}
        </div>
      {/if}
      <ErrorText text={uploading.error} />
      <Button small type="submit" busy={uploading.busy}>
        {t(converts ? 'draft.upload.preview' : 'draft.upload.send')}
      </Button>
      {#if replacing}
        <Button small kind="quiet" onclick={() => (replacing = null)}>{t('cancel')}</Button>
      {/if}
    </form>
  {/if}
</section>
{#if preview}
  {const { id } = $derived(preview)}
  <Lazy
    of={() => import('$features/documents/papers/PaperPreview.svelte')}
    given={{
      preview,
      act: t('draft.upload.send'),
      converted: converts || preview.omitted.length > 0,
      onconfirm: () => confirm(id),
      onclose: () => (preview = null),
    }}
  />
{/if}
{#if withdrawing}
  <ReasonDialog
    title={t('draft.document.withdraw.title', { name: withdrawing.name })}
    line={t(session.in_round ? 'draft.document.withdraw.round' : 'draft.document.withdraw.line')}
    act={t('draft.document.withdraw')}
    onact={withdraw}
    onclose={() => (withdrawing = null)}
  />
{/if}

<style>
  section,
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  form {
    align-items: stretch;
    padding: 16px 18px;
    border-radius: var(--r-card);
    background: var(--sunken);
  }
  li a {
    display: flex;
    align-items: center;
    min-height: 44px;
  }
  .file {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px;
  }
  .file input {
    position: absolute;
    width: 1px;
    height: 1px;
    opacity: 0;
  }
  .file input + span {
    display: inline-flex;
    align-items: center;
    gap: 10px;
    min-height: 48px;
    padding: 6px 16px;
    border: 1.5px solid var(--line-strong);
    border-radius: var(--r-small);
    background: var(--surface);
    font-weight: 600;
    cursor: pointer;
  }
  .file input:focus-visible + span {
    outline: 3px solid var(--ink);
    outline-offset: 3px;
  }
  progress {
    width: 100%;
    height: 10px;
    accent-color: var(--ink);
  }
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
