<!-- A dossier's documents, one row for each, with what the cell still owes. -->
<script lang="ts">
  import { get, post } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import type { Dossier, DossierDocument } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { Action } from '$lib/state/action.svelte';
  import Due from '$features/documents/issuing/Due.svelte';
  import { lacks, t } from '$features/documents/issuing/issued';
  import DocumentRow from './DocumentRow.svelte';
  import { isData, listDocuments } from './documents';

  interface Props {
    base: DossierUrl;
    dossier: Dossier;
    /** A sentence for who is about to accept; empty when all is signed and passed its check. */
    lacking: string;
    onread: (document: DossierDocument, name: string) => void;
  }
  let { base, dossier, lacking = $bindable(), onread }: Props = $props();
  const CHECKING_POLL_MS = 5000;
  const LACKING_POLL_MS = 10_000;
  const issued = resource(() => get(`${base}/issued`));
  const action = new Action();
  const issuedDocuments = $derived(issued.value?.documents ?? []);
  const entries = $derived(
    listDocuments(dossier.documents, issuedDocuments, dossier.version).filter(
      (entry) => entry.issued || !entry.sealed || !isData(entry.sealed),
    ),
  );
  const checking = $derived(
    issuedDocuments.some((one) => one.versions.some(({ findings }) => !findings.length)),
  );

  function recheck(name: string, version: number) {
    const url = `${base}/issued/${name}/${version}/check` as const;
    void action.run(async () => (issued.value = await post(url)), `${name}/${version}`);
  }

  // What is lacking may come while the dossier is read.
  issued.poll(() => (checking ? CHECKING_POLL_MS : !!lacking && LACKING_POLL_MS));
  $effect(() => {
    const titles = issuedDocuments.filter(lacks).map(({ title }) => title);
    lacking = titles.length ? t('officer.lacks', { titles: titles.join(', ') }) : '';
  });
</script>

<!-- The sealed files stay within reach if the signed ones cannot be listed. -->
{#if issued.value || issued.error}
  <ul>
    {#each entries as entry (entry.kind)}
      <DocumentRow {entry} rechecking={action.running} {onread} onrecheck={recheck} />
    {/each}
  </ul>
{/if}
<Loaded of={issued}>
  {#snippet children(value)}<Due of={value} />{/snippet}
</Loaded>
<ErrorText text={action.error} />
