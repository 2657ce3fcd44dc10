<!-- In the officer's dossier: each draft resolution as it was voted on, and how it came to be so. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { DossierUrl } from '$lib/api/routes';
  import { resource } from '$lib/state/resource.svelte';
  import type { Draft } from '$features/session/protocol/draft';
  import Card from '$lib/ui/Card.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import DraftText from '$features/session/draft/DraftText.svelte';
  import { originOf } from '$features/session/draft/versions';
  import { t } from './issued';

  /** In a round, a party group's vote adopts no resolution of the cell. */
  let { base, inRound = false }: { base: DossierUrl; inRound?: boolean } = $props();
  const passed = $derived(inRound ? 'voted.group.approved' : 'voted.adopted');
  const all = resource(() => get(`${base}/resolutions`));

  /** The rows as they stand in the text, without the marks of earlier changes. */
  const standing = <Row extends Draft['parts' | 'tasks'][number]>(rows: Row[]): Row[] =>
    rows
      .filter((row) => row.change !== 'deleted')
      .map((row) => ({
        ...row,
        change: 'kept',
        moved: false,
        runs: [],
        old_label: null,
        old_rows: null,
      }));
</script>

{#if all.value?.resolutions.length || all.outage}
  <section aria-labelledby="voted-title">
    <h2 id="voted-title">{t(inRound ? 'voted.group.title' : 'voted.title')}</h2>
    <ErrorText text={all.outage} />
    {#each all.value?.resolutions ?? [] as { draft, changes } (draft.id)}
      {const adopted = $derived(draft.state === 'adopted')}
      <Card>
        <DraftText title={draft.title} parts={standing(draft.parts)} tasks={standing(draft.tasks)}>
          {#snippet badge()}
            <Chip kind={adopted ? 'ok' : 'warn'}>
              {t(adopted ? passed : 'voted.not_adopted', { n: draft.version })}
            </Chip>
          {/snippet}
        </DraftText>
        <details>
          <summary>{t('voted.versions', { n: draft.versions.length })}</summary>
          {#each draft.versions as version (version.number)}
            {const change = $derived(changes.find((one) => one.version === version.number))}
            <p><b>{t('voted.version', { n: version.number })}</b> {originOf(version)}</p>
            {#if change}
              <DraftText
                title={change.title_runs.length ? change.title : ''}
                titleRuns={change.title_runs}
                parts={change.parts}
                tasks={change.tasks}
              />
            {/if}
          {/each}
        </details>
        <Technical><p>{t('voted.hash', { n: draft.version, hash: draft.hash })}</p></Technical>
      </Card>
    {/each}
  </section>
{/if}

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 10px;
    padding: 16px 20px 0;
  }
  summary {
    padding: 12px 0;
    font-weight: 600;
    cursor: pointer;
  }
  details > p {
    margin: 8px 0 4px;
  }
</style>
