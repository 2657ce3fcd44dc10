<!-- The editable text of a summary beside the page that would be signed. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { writtenMonth } from '$lib/i18n/month';
  import { errorCode, get, post, put } from '$lib/api/client';
  import { upload } from '$lib/api/files';
  import { Edit } from '$lib/state/edit.svelte';
  import { go } from '$lib/browser/router.svelte';
  import { keepUnsentEdit } from '$lib/state/unsent.svelte';
  import Button from '$lib/ui/Button.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Field from '$lib/ui/Field.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { fieldValue } from '$texts/vi/edit';
  import { t } from '$texts/vi/monthly';
  import SignDialog from '$features/documents/issuing/SignDialog.svelte';
  import { bodyPage, monthUrl, type SummaryDraft } from './month';

  let { body, month, first }: { body: string; month: string; first: SummaryDraft } = $props();
  const url = $derived(monthUrl(body, month));
  // svelte-ignore state_referenced_locally
  let draft = $state.raw(first);
  /** The hash of the page that is on the screen. */
  let seen = $state('');
  let signing = $state(false);
  const action = new Action();
  const positions = (['officer', 'secretary', 'deputy'] as const).map((value) => ({
    value,
    label: t(`position.${value}`),
  }));

  const reload = async () => (draft = await get(`${url}/draft`));
  // svelte-ignore state_referenced_locally
  const edit = new Edit(first, {
    formOf: (stored) => stored.text,
    reload,
    describe: ({ path, after }) =>
      fieldValue(t(path[0] as keyof SummaryDraft['text']), after, positions),
  });
  const save = () =>
    edit.save(
      async (text, { revision }) => (draft = await put(`${url}/draft`, { text, revision })),
    );
  const refresh = async () => edit.follow(await reload());

  /** If the draft has changed meanwhile, shows the new one instead. */
  async function sign(send: Promise<unknown>) {
    try {
      await send;
      go(bodyPage(body, month));
    } catch (error) {
      if (errorCode(error) !== 'summary_changed') throw error;
      await refresh();
      await action.run(() => Promise.reject(error));
    }
  }

  keepUnsentEdit(() => `${url}`, edit);
</script>

<Unsaved when={() => edit.dirty} />
<div class="columns">
  <section aria-label={t('summary.write')}>
    <p class="second">{t('draft.help')}</p>
    <Field label={t('assessment')} rows={6} maxlength={20000} bind:value={edit.form.assessment} />
    <Field label={t('proposals')} rows={5} maxlength={20000} bind:value={edit.form.proposals} />
    <div class="pair">
      <Field label={t('number')} maxlength={30} bind:value={edit.form.number} />
      <Select label={t('position')} options={positions} bind:value={edit.form.position} />
    </div>
    <OthersChanges {edit} />
  </section>
  {#key draft.sha256}
    {const { sha256 } = $derived(draft)}
    <DocumentView
      url="{url}/draft/{sha256}.html"
      label={t('draft.preview')}
      onshown={() => (seen = sha256)}
    />
  {/key}
</div>
<footer>
  <ErrorText text={action.error} />
  {#if edit.dirty}
    <Button kind="primary" busy={action.busy} onclick={() => action.run(save)}>
      {t('draft.save')}
    </Button>
  {:else if draft.unchanged}
    <p>{t('draft.unchanged')}</p>
  {:else if seen === draft.sha256}
    <Button kind="primary" onclick={() => (signing = true)}>
      {t(draft.upper_name ? 'draft.send' : 'draft.sign')}
    </Button>
  {:else}
    <Button busy={action.busy} onclick={() => action.run(refresh)}>{t('draft.reload')}</Button>
  {/if}
</footer>
{#if signing}
  <SignDialog
    title={t('summary', { month: writtenMonth(month) })}
    ways={draft.ways}
    pdf="{url}/draft/{seen}.pdf"
    onsecret={(way, secret) => sign(post(`${url}/signature`, { sha256: seen, way, secret }))}
    onfile={(form) => sign(upload(`${url}/signed/${seen}`, form))}
    onclose={() => (signing = false)}
  >
    <p>{draft.upper_name ? t('draft.to', { name: draft.upper_name }) : t('draft.final')}</p>
  </SignDialog>
{/if}

<style>
  .columns,
  section,
  .pair {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: 16px;
  }
  .pair {
    grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr));
  }
  footer {
    position: sticky;
    bottom: var(--tabs, 0);
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: end;
    gap: 8px 16px;
    padding: 8px 0;
    border-top: 1px solid var(--line);
    background: var(--paper);
  }
  @media (min-width: 60rem) {
    .columns {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    }
  }
</style>
