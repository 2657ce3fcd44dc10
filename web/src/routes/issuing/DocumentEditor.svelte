<!-- The form for the secretary's own text in a document, from which its next version is made. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/action.svelte';
  import { post, put } from '$lib/api/client';
  import type { SessionUrl } from '$lib/api/routes';
  import type { IssuedDocument, IssuedDocuments } from '$lib/api/types';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Unsaved from '$lib/ui/Unsaved.svelte';
  import { t } from './issued';

  interface Props {
    one: IssuedDocument;
    path: `${SessionUrl}/issued/${string}`;
    onchange: (now: IssuedDocuments) => void;
    ondone: () => void;
  }
  let { one, path, onchange, ondone }: Props = $props();
  // As it was when the writing began: the server tells if somebody else has written since.
  const { places = [], versions, name, revision: first } = untrack(() => one);
  const version = versions.length + 1;
  let revision = $state(first);
  const texts = $state(Object.fromEntries(places.map(({ key, text }) => [key, text])));
  let saved = $state(JSON.stringify(texts));
  const changed = $derived(JSON.stringify(texts) !== saved);
  let fixing = $state(false);
  let reason = $state('');
  let unsaved: Unsaved;
  const action = new Action();

  async function save() {
    const sent = JSON.stringify(texts);
    const now = await put(path, { revision, texts });
    revision = now.documents.find((other) => other.name === name)?.revision ?? revision;
    saved = sent;
    onchange(now);
  }

  async function preview() {
    await save();
    document.querySelector('article')?.scrollIntoView();
  }

  async function fix() {
    await save();
    onchange(await post(path, { revision, version, reason }));
    ondone();
    scrollTo(0, 0);
  }
</script>

<Unsaved bind:this={unsaved} when={() => changed} />
<p class="second">{t('write.help')}</p>
{#each places as { key, label, most } (key)}
  <Field {label} bind:value={texts[key]} rows={most < 1000 ? 3 : 5} />
{/each}
<ErrorText text={action.error} />
<p class="meta" role="status">{revision && !changed ? t('write.saved') : ''}</p>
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
