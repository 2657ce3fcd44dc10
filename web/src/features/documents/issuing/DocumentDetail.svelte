<!-- One issued document, with the buttons to edit, sign and download it. -->
<script lang="ts">
  import type { SessionUrl } from '$lib/api/routes';
  import type { IssuedDocument, IssuedDocuments, IssuedVersion } from '$lib/api/types';
  import Banner from '$lib/ui/Banner.svelte';
  import Button from '$lib/ui/Button.svelte';
  import DocumentView from '$lib/ui/DocumentView.svelte';
  import Changes from './Changes.svelte';
  import { named, standing, t } from './issued';
  import PassSignature from './PassSignature.svelte';
  import Reading from './Reading.svelte';
  import VersionFiles from './VersionFiles.svelte';
  import Signing from './Signing.svelte';
  import DocumentEditor from './DocumentEditor.svelte';

  interface Props {
    one: IssuedDocument;
    all: IssuedDocuments;
    /** Of the documents in the API, and of their list on screen. */
    base: `${SessionUrl}/issued`;
    list: string;
    onchange: (now: IssuedDocuments) => void;
  }
  let { one, all, base, list, onchange }: Props = $props();
  // What is being written stays when somebody else fixes a version meanwhile.
  // svelte-ignore state_referenced_locally
  let writing = $state(!one.versions.length);
  /** The version that was on the screen when the button was pressed. */
  let signing = $state.raw<IssuedVersion | null>(null);
  const last = $derived(one.versions[0]);
  const url = $derived(
    writing || !last ? `${base}/${one.name}?r=${one.revision}` : `${last.url}.html`,
  );
  const next = $derived(all.documents.find((other) => other.versions[0]?.mine));
</script>

{#if last && !last.waits_for && !one.places?.length && !next}
  <Reading {one} version={last} />
{:else}
  <div class="two">
    <div class="acts">
      {#if writing || !last}
        <DocumentEditor
          {one}
          path="{base}/{one.name}"
          {onchange}
          ondone={() => (writing = false)}
        />
      {:else}
        {const { kind, words } = $derived(standing(one))}
        {#if one.impeded}
          <PassSignature impeded={one.impeded} url="{base}/{one.name}/{last.version}" {onchange} />
        {:else}
          <Banner {kind} title={words} />
        {/if}
        <Changes version={last} framed />
        {#if last.mine}
          <Button kind="primary" wide onclick={() => (signing = last)}>{t('sign')}</Button>
        {:else if next}
          <Button kind="primary" wide href="{list}/{next.name}">
            {t('next', { title: next.title })}
          </Button>
        {:else}
          <Button wide href={list}>{t('all')}</Button>
        {/if}
        <VersionFiles versions={one.versions} />
        {#if one.places?.length}
          <Button small kind="quiet" onclick={() => (writing = true)}>{t('correct')}</Button>
        {/if}
      {/if}
    </div>
    <DocumentView {url} label={writing ? t('write.preview') : named(one)} />
  </div>
{/if}
<!-- It also ends when the answer was lost, and the list then tells of the signature. -->
{#if signing && signing.sha256 === last?.sha256}
  <Signing
    title={named(one)}
    version={signing}
    url="{base}/{one.name}/{signing.version}"
    ways={all.ways ?? []}
    {onchange}
    onclose={() => (signing = null)}
  />
{/if}

<style>
  .two,
  .acts {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-items: start;
    gap: 14px;
  }
  @media (min-width: 60em) {
    .two {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
      gap: 28px;
    }
  }
</style>
