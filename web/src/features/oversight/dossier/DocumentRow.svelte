<!-- One document of a dossier: its signed file if there is one, and the results of its check. -->
<script lang="ts">
  import type { DossierDocument, IssuedVersion } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import Technical from '$lib/ui/Technical.svelte';
  import { desk } from '$texts/vi/desk';
  import Changes from '$features/documents/issuing/Changes.svelte';
  import Findings from '$features/documents/issuing/Findings.svelte';
  import { t as issuing, numberOf } from '$features/documents/issuing/issued';
  import { formOf, type DocumentEntry } from './documents';

  interface Props {
    entry: DocumentEntry;
    /** The version that is being checked again, as `name/version`. */
    rechecking: string;
    onread: (document: DossierDocument, name: string) => void;
    onrecheck: (name: string, version: number) => void;
  }
  let { entry, rechecking, onread, onrecheck }: Props = $props();
  const t = texts(desk);
  const { kind, sealed, issued, signed, unsigned } = $derived(entry);
  const name = $derived(lookUp(desk, `after.kind.${kind}`) ?? issued?.title ?? kind);
  const number = $derived(sealed?.number || issued?.number);
  const earlier = $derived(issued?.versions.slice(1) ?? []);
  const seal = (file: DossierDocument) => t('dossier.seal', { hash: shortHash(file.sha256) });
</script>

{#snippet signedFile(version: IssuedVersion, withNumber: boolean)}
  <Button small href="{version.url}.pdf" target="_blank">
    {issuing(withNumber ? 'pdf.signed.earlier' : 'pdf.signed', { n: version.version })}
    <span class="sr"> {name}</span>
  </Button>
{/snippet}

{#snippet sealedFiles()}
  {#if sealed?.page}<p>{t('dossier.page')}: {seal(sealed.page)}</p>{/if}
  {#each sealed?.files ?? [] as file (file.url)}
    <p>
      <a href={file.url} target="_blank" rel="noopener">
        {t(formOf(file) === 'pdf' ? 'dossier.pdf' : 'dossier.data')}
      </a>{#if file.pages}, {t('dossier.pages', { n: file.pages })}{/if}: {seal(file)}
    </p>
  {/each}
{/snippet}

{#snippet check(version: IssuedVersion)}
  {const at = $derived(version.received_at ?? version.issued_at)}
  <p class="meta">
    {issuing('officer.version', { n: version.version, time: clock(at), day: day(at) })}
  </p>
  <Changes {version} />
  {#if !version.findings.length}<p>{issuing('officer.checking')}</p>{/if}
  <Findings {version}>
    {#if version === signed}{@render sealedFiles()}{/if}
    <div>
      <Button
        small
        kind="quiet"
        busy={rechecking === `${kind}/${version.version}`}
        onclick={() => onrecheck(kind, version.version)}
      >
        {issuing('officer.again')}
      </Button>
    </div>
  </Findings>
{/snippet}

<li>
  <div class="head">
    <b>{number ? `${name}, ${numberOf(number)}` : name}</b>
    {#if sealed?.page}
      {const page = $derived(sealed.page)}
      <Button small onclick={() => onread(page, name)}>
        {t('dossier.read')}<span class="sr"> {name}</span>
      </Button>
    {/if}
    {#if signed}{@render signedFile(signed, Boolean(unsigned))}{/if}
    {#if unsigned}
      <Button small kind="quiet" href={unsigned.url} target="_blank">
        {issuing('pdf.unsigned')}<span class="sr"> {name}</span>
      </Button>
    {/if}
    {#if !signed && !unsigned}
      {#each sealed?.files ?? [] as file (file.url)}
        <Button small kind="quiet" href={file.url} target="_blank">
          {t('dossier.data')}<span class="sr"> {name}</span>
        </Button>
      {/each}
    {/if}
  </div>
  {#if issued?.about}<p>{issued.about}</p>{/if}
  {#if signed}
    {@render check(signed)}
  {:else}
    {#if issued}<p class="second">{issuing('officer.missing')}</p>{/if}
    {#if sealed}<Technical>{@render sealedFiles()}</Technical>{/if}
  {/if}
  {#if earlier.length}
    <details>
      <summary>{issuing('former')}</summary>
      {#each earlier as version (version.version)}
        {@render signedFile(version, true)}
        {@render check(version)}
      {/each}
    </details>
  {/if}
</li>

<style>
  li {
    padding: 12px 0 4px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    margin-bottom: 4px;
  }
  b {
    flex: 1 1 240px;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
