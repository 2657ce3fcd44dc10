<!-- The documents of a report, with the way to open each format; their hashes are folded. -->
<script lang="ts">
  import type { DossierDocument } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import Technical from '$lib/ui/Technical.svelte';
  import { desk } from '$texts/vi/desk';
  import { numberOf } from '$features/documents/issuing/issued';
  import { formOf, groupDocuments } from './documents';

  interface Props {
    documents: readonly DossierDocument[];
    onread: (document: DossierDocument, name: string) => void;
  }
  let { documents, onread }: Props = $props();
  const t = texts(desk);
  const nameOf = (kind: string) => lookUp(desk, `after.kind.${kind}`) ?? kind;
  const form = (document: DossierDocument) =>
    formOf(document) === 'pdf' ? t('dossier.pdf') : t('dossier.data');
  const seal = (document: DossierDocument) =>
    t('dossier.seal', { hash: shortHash(document.sha256) });
</script>

<ul>
  {#each groupDocuments(documents) as paper (paper.kind)}
    {@const name = nameOf(paper.kind)}
    <li>
      <div>
        <b
          >{name}{#if paper.number}, {numberOf(paper.number)}{/if}</b
        >
      </div>
      {#if paper.page}
        {@const page = paper.page}
        <Button small onclick={() => onread(page, name)}>
          {t('dossier.read')}<span class="sr"> {name}</span>
        </Button>
      {/if}
      {#each paper.files as file (file.url)}
        <Button small kind="quiet" href={file.url} target="_blank">
          {form(file)}<span class="sr"> {name}</span>
        </Button>
      {/each}
    </li>
  {/each}
</ul>
<Technical>
  {#each groupDocuments(documents) as paper (paper.kind)}
    <p><b>{nameOf(paper.kind)}</b></p>
    {#if paper.page}<p>{t('dossier.page')}: {seal(paper.page)}</p>{/if}
    {#each paper.files as file (file.url)}
      <p>
        {form(file)}{#if file.pages}, {t('dossier.pages', { n: file.pages })}{/if}: {seal(file)}
      </p>
    {/each}
  {/each}
</Technical>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding: 12px 0;
    border-bottom: 1px solid var(--line);
  }
  div {
    flex: 1 1 240px;
    display: flex;
    flex-direction: column;
  }
</style>
