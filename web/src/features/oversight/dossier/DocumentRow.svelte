<!-- One document of a dossier: its state and its file. A check that passed is folded. -->
<script lang="ts">
  import type { DossierDocument, IssuedVersion } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { shortHash } from '$lib/ui/fingerprint';
  import { desk } from '$texts/vi/desk';
  import Changes from '$features/documents/issuing/Changes.svelte';
  import Findings from '$features/documents/issuing/Findings.svelte';
  import { t as issuing, lacks, numberOf } from '$features/documents/issuing/issued';
  import ToneIcon from '$features/verify/ToneIcon.svelte';
  import Disclosure from './Disclosure.svelte';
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
  const hasPassed = $derived(!!issued && !!signed && !lacks(issued));
  /** Caveats on certificates are technical details. */
  const hasRemarks = $derived(
    !!signed?.findings.some(({ level, about }) => level !== 'ok' && about !== 'certificate'),
  );
  const needsReading = $derived(!!signed && (!hasPassed || hasRemarks));
  let showsDetails = $derived(needsReading);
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
  {#if version !== signed}<Changes {version} />{/if}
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
    <p class="name">
      <b>{name}</b>
      {#if number}<span class="meta">{numberOf(number)}</span>{/if}
    </p>
    <p class="state">
      {#if signed && !unsigned}
        <ToneIcon tone={hasPassed ? 'good' : 'doubt'} size={18} />
        <span>
          {t(hasPassed ? 'dossier.signed' : 'dossier.signed.unproven')}
          {#if hasPassed}<span class="meta signers">{signed.signed_by?.join(', ')}</span>{/if}
        </span>
      {:else if issued}
        <ToneIcon tone="open" size={18} />
        {issuing(
          kind === 'resolution' && !sealed ? 'officer.missing.resolution' : 'officer.missing',
        )}
      {/if}
    </p>
    <div class="files">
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
    </div>
    <div class="details">
      {#if signed || sealed}
        <Disclosure bind:open={showsDetails}>
          {t('dossier.details')}<span class="sr"> {name}</span>
        </Disclosure>
      {/if}
    </div>
  </div>
  {#if issued?.about}<p>{issued.about}</p>{/if}
  {#if signed}<Changes version={signed} />{/if}
  {#if showsDetails && signed}
    <p class="meta">{issuing('officer.help')}</p>
    {@render check(signed)}
  {:else if showsDetails}
    {@render sealedFiles()}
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
    padding: 6px 0;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .head {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  .name {
    flex: 1 1 14rem;
  }
  .state {
    flex: 1 1 14rem;
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: 1rem;
  }
  .signers {
    display: block;
  }
  .files {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
  @media (min-width: 900px) {
    .head {
      min-height: 48px;
    }
    .files {
      width: 21rem;
    }
    .details {
      min-width: 5.5rem;
    }
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
