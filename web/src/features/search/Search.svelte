<!-- One search over ended sessions and papers; the server knows what this reader may find. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { SearchHit } from '$lib/api/types';
  import { cell } from '$lib/state/cell.svelte';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Select from '$lib/ui/Select.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { search } from '$texts/vi/search';
  import { self } from '$lib/state/me.svelte';
  import CellLinks from '$features/oversight/register/CellLinks.svelte';
  import People from './People.svelte';
  import SpeechSearch from '$features/recordings/transcription/SpeechSearch.svelte';

  const KINDS = [
    'all',
    'minutes',
    'resolution',
    'motion',
    'opinion',
    'task',
    'conclusion',
    'petition',
    'document',
    'addendum',
    'paper',
    'notice',
  ] as const;
  type Kind = (typeof KINDS)[number];

  const t = texts(search);
  const action = new Action();
  /** Who comes back from a hit finds the search again; it stands in no address. */
  const before: { text: string; kind: Kind } | undefined = history.state?.search;
  let typed = $state(before?.text ?? '');
  let chosen = $state<Kind>(before?.kind ?? 'all');
  let asked = $state('');
  let askedKind: Kind = 'all';
  let hits = $state.raw<SearchHit[]>([]);
  let cells = $state(0);
  let people = $state(0);
  let withoutText = $state(0);
  let more = $state(false);

  const find = (text: string, kind: Kind, shown: SearchHit[] = []) =>
    action.run(async () => {
      history.replaceState({ ...history.state, search: { text, kind } }, '');
      const body = { text, kind: kind === 'all' ? null : kind, skip: shown.length };
      const found = await post('/api/search', body);
      hits = [...shown, ...found.hits];
      more = found.more;
      withoutText = found.papers_without_text ?? 0;
      asked = text;
      askedKind = kind;
    });
  if (before) void find(before.text, before.kind);

  function submit(event: SubmitEvent) {
    event.preventDefault();
    void find(typed, chosen);
  }
</script>

<svelte:head><title>{t('title')}</title></svelte:head>

<main class={['page', { wide: self.has('officer') }]}>
  <h1>{t('title')}</h1>
  <form role="search" onsubmit={submit}>
    <Field type="search" label={t('words')} hint={t('hint')} maxlength={200} bind:value={typed} />
    <div>
      <Select
        label={t('where')}
        options={KINDS.filter((one) => (one !== 'paper' && one !== 'notice') || cell.id).map(
          (value) => ({
            value,
            label: t(value),
          }),
        )}
        bind:value={chosen}
      />
      <Button kind="primary" type="submit" busy={action.busy}>{t('go')}</Button>
    </div>
    <p class="meta">{t('recorded')}</p>
  </form>
  <ErrorText text={action.error} />
  {#if asked && self.has('officer')}<CellLinks text={asked} oncount={(n) => (cells = n)} />{/if}
  {#if asked && cell.leads}<People text={asked} bind:count={people} />{/if}
  <p role="status">
    {#if hits.length}{t(more ? 'some' : 'found', { n: hits.length })}
    {:else if asked && !people && !cells}{t(cell.id ? 'none.papers' : 'none', { text: asked })}{/if}
  </p>
  {#if withoutText}<p class="meta">{t('withoutText', { n: withoutText })}</p>{/if}
  {#if hits.length}
    <Rows>
      {#each hits as hit, i (i)}
        <li>
          <div>
            <b>{[t(hit.kind), hit.name].filter(Boolean).join(': ')}</b>
            <p>
              {#each hit.pieces as piece, n (n)}{#if n % 2}<mark>
                    {piece}
                  </mark>{:else}{piece}{/if}{/each}
            </p>
            <a href={hit.link}>{hit.cell_name}, {hit.title}, {clock(hit.at)}, {day(hit.at)}</a>
          </div>
        </li>
      {/each}
    </Rows>
  {/if}
  {#if more}
    <Button busy={action.busy} onclick={() => find(asked, askedKind, hits)}>{t('more')}</Button>
  {/if}
  {#if asked}{#key asked}<SpeechSearch text={asked} />{/key}{/if}
</main>

<style>
  main {
    max-width: 820px;
    overflow-wrap: anywhere;
  }
  form {
    display: flex;
    flex-direction: column;
    gap: 12px;
  }
  form div {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(max-content, 1fr);
    align-items: end;
    gap: 12px;
  }
  mark {
    background: var(--warn-tint);
    color: inherit;
    font-weight: 700;
  }
  a {
    display: flex;
    align-items: center;
    min-height: 48px;
    font-size: 1rem;
  }
</style>
