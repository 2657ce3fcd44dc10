<!-- Cells with their sessions of one month, each leading to its dossier. -->
<script lang="ts">
  import { matchesText } from '$lib/i18n/search';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/monthly';
  import { labelOf, type CountedSession, type ShownCell } from './month';
  import Topics from './Topics.svelte';

  interface Props {
    cells: ShownCell[];
    /** The name of the page's body, which its own cells do not repeat. */
    of?: string;
    onchange: () => void;
  }
  let { cells, of, onchange }: Props = $props();
  const PAGE = 60;
  const KINDS = ['thematic', 'extraordinary', 'congress', 'committee', 'group', 'review'] as const;
  let most = $state(PAGE);
  let wanted = $state('');
  let topicsOf = $state('');
  const rows = $derived(cells.filter((one) => matchesText(`${one.name} ${one.body_name}`, wanted)));
  const reported = (one: CountedSession) => /^(reported|broken_off)$/.test(one.progress);

  function facts(one: CountedSession): string {
    const { expected, attended, score, progress } = one;
    const kind = one.kind === 'round' ? 'group' : KINDS.find((kind) => kind === one.kind);
    const left = (one.tasks_due ?? 0) - (one.tasks_done ?? 0);
    const came =
      expected === null || attended === null
        ? reported(one) && t('session.unmeasured')
        : t('session.came', { attended, expected });
    return [
      day(one.day),
      kind && t(`kind.${kind}`),
      progress !== 'reported' && t(`session.${progress}`),
      came,
      score !== null && t('session.score', { n: score }),
      left > 0 && t('session.tasks', { n: left }),
    ]
      .filter(Boolean)
      .join(', ');
  }
</script>

<h2>{t('cells', { n: cells.length })}</h2>
{#if cells.some((one) => one.remote)}<p class="second">{t('cell.remote')}</p>{/if}
{#if cells.length > PAGE}<Field type="search" label={t('find')} bind:value={wanted} />{/if}
<Rows>
  {#each rows.slice(0, most) as cell, i (i)}
    <li>
      <div class="cell">
        <b id="cell-{i}">{cell.name}</b>
        {#if cell.body_name !== of}<span class="meta">{cell.body_name}</span>{/if}
        <span class="meta">{t(`cell.${cell.progress}`)}</span>
      </div>
      <div class="sessions">
        {#each cell.sessions as one, j (j)}
          {const readable = $derived(cell.readable.includes(one.session_id))}
          <p>
            <span>
              {facts(one)}.
              {#if reported(one)}<span class={one.verdict}>{labelOf(one.verdict)}.</span>{/if}
              {#if one.disputes_open}
                <span class="doubtful">{t('session.disputes', { n: one.disputes_open })}.</span>
              {/if}
              {#if one.disputes > one.disputes_open}
                {t('session.concluded', { n: one.disputes - one.disputes_open })}.
              {/if}
              {#if one.petitions.length}
                {t('count', {
                  label: labelOf('petitions'),
                  n: [...new Set(one.petitions)].map(labelOf).join('; '),
                })}.
              {/if}
            </span>
            {#if readable && one.petitions.length}
              <Button small kind="quiet" onclick={() => (topicsOf = one.session_id)}>
                {t('topics.edit')}
              </Button>
            {/if}
            {#if reported(one) && !cell.remote}
              <Button small kind="quiet" href="/ho-so/{one.session_id}" aria-describedby="cell-{i}">
                {t(readable ? 'session.open' : 'session.ask')}
              </Button>
            {/if}
          </p>
        {/each}
        {#if cell.withheld}<p class="second">{t('cell.withheld', { n: cell.withheld })}</p>{/if}
      </div>
    </li>
  {:else}
    <li>{t('find.none')}</li>
  {/each}
</Rows>
{#if rows.length > most}<Button onclick={() => (most += PAGE)}>{t('more')}</Button>{/if}
{#if topicsOf}<Topics session={topicsOf} {onchange} onclose={() => (topicsOf = '')} />{/if}

<style>
  li > div.sessions {
    flex: 3 1 20rem;
  }
  .sessions p {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    column-gap: 12px;
  }
  p > span {
    flex: 1 1 14rem;
  }
  .bad {
    color: var(--red-ink);
    font-weight: 600;
  }
  .doubtful {
    color: var(--warn);
    font-weight: 600;
  }
</style>
