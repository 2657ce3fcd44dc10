<!-- The heading of the sent notices, and the dialog that sends one to all or to those chosen. -->
<script lang="ts">
  import { ApiError } from '$lib/api/client';
  import type { Preview } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { keepUnsent } from '$lib/state/unsent.svelte';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Lazy from '$lib/ui/Lazy.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { notices } from '$texts/vi/notices';
  import { uploadForm } from '$features/documents/papers/attachment-files';
  import ChooseFiles from './ChooseFiles.svelte';
  import type { Enclosed, Enclosing } from './enclosing';

  interface Props {
    title: string;
    to: 'members' | 'cells' | 'bodies';
    choices: () => Promise<{ value: string; label: string }[]>;
    enclosing: Enclosing;
    /** `chosen` is null for all. */
    onsend: (
      words: { title: string; text: string },
      chosen: string[] | null,
      files: string[],
    ) => Promise<void>;
  }
  let { title, to, choices, enclosing, onsend }: Props = $props();
  const t = texts(notices);

  let step = $state<'closed' | 'open' | 'sent'>('closed');
  let words = $state({ title: '', text: '' });
  let whom = $state<'all' | 'some'>('all');
  let chosen = $state<string[]>([]);
  let files = $state.raw<Enclosed[]>([]);
  let unstored = $state('');
  let preview = $state.raw<Preview | null>(null);
  const action = new Action();
  const known = resource(() => (whom === 'some' ? choices() : null));

  async function send() {
    if (whom === 'some' && !chosen.length) throw new ApiError('nobody', t('nobody'));
    await onsend(
      words,
      whom === 'all' ? null : chosen,
      files.map((one) => one.id),
    );
    files = [];
    unstored = '';
    [words, whom, chosen, step] = [{ title: '', text: '' }, 'all', [], 'sent'];
  }

  async function enclose(shown: Preview) {
    const id = await enclosing.store(uploadForm([], { preview: shown.id }));
    files = [...files, { id, name: shown.name }];
    closePreview();
  }

  function closePreview() {
    preview = null;
    unstored = '';
  }

  function open() {
    action.error = '';
    step = 'open';
  }

  keepUnsent(
    () => `notice/${to}`,
    () => ({ ...words, whom, chosen, files, unstored, cellId: cell.id }),
    (kept) => {
      words = { title: kept.title, text: kept.text };
      files = kept.files ?? [];
      unstored = kept.unstored ?? '';
      // Recipients that were not chosen in this cell are asked for again.
      const isOfThisCell = kept.cellId === cell.id;
      whom = isOfThisCell ? kept.whom : 'some';
      chosen = isOfThisCell ? kept.chosen : [];
    },
  );
</script>

<header>
  <h2>{title}</h2>
  <Button kind="primary" small onclick={open}>{t('write')}</Button>
</header>
{#if step === 'sent'}<p role="status">{t('done')}</p>{/if}
{#if step === 'open'}
  <FormDialog
    title={t('write')}
    act={t('send')}
    cancel={t('cancel')}
    {action}
    onact={send}
    onclose={() => (step = 'closed')}
  >
    <Field label={t('subject')} maxlength={200} required bind:value={words.title} />
    <Field
      label={t('text')}
      hint={t('text.hint')}
      rows={5}
      maxlength={4000}
      bind:value={words.text}
    />
    <ChooseFiles
      {enclosing}
      {action}
      bind:files
      bind:unstored
      onpreview={(made) => (preview = made)}
    />
    {#if unstored && !action.busy && !preview}
      <Banner title={t('file.dropped', { name: unstored })} />
    {/if}
    <Select
      label={t('to')}
      options={[
        { value: 'all', label: t(`to.${to}`) },
        { value: 'some', label: t(`some.${to}`) },
      ]}
      bind:value={whom}
    />
    {#if whom === 'some'}
      <Loaded of={known}>
        {#snippet children(options)}<Checkboxes
            label={t(`pick.${to}`)}
            {options}
            bind:chosen
          />{/snippet}
      </Loaded>
    {/if}
  </FormDialog>
{/if}
{#if preview}
  {const shown = $derived(preview)}
  <Lazy
    of={() => import('$features/documents/papers/PaperPreview.svelte')}
    given={{
      preview,
      act: t('file.confirm'),
      onconfirm: () => enclose(shown),
      onclose: closePreview,
    }}
  />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
  }
  p {
    color: var(--ok);
    font-weight: 600;
  }
</style>
