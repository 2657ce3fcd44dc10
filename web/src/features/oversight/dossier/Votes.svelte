<!-- Where the ballots of each vote came from, and whether its result stands on confirmed ones. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import type { VoteWitnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { t as say } from '$texts/vi/chapters';
  import { answers } from '$texts/vi/answers';
  import { witnesses } from '$texts/vi/witnesses';
  import SecretVote from './SecretVote.svelte';
  import ToneIcon from '$features/verify/ToneIcon.svelte';

  interface Props {
    votes: readonly VoteWitnesses[];
    /** False if the log could not be recounted. */
    known?: boolean;
    /** None without a recording. */
    onplay?: (vote: VoteWitnesses) => void;
  }
  let { votes, known = true, onplay }: Props = $props();
  const t = texts(answers);
  const remark = texts(witnesses);
  const COUNTS = ['in_favour', 'signed', 'by_hand', 'confirmed'] as const;
  const thresholds = $derived([...new Set(votes.map((one) => `${one.needed}/${one.base}`))]);

  function count(vote: VoteWitnesses, name: (typeof COUNTS)[number]) {
    if (name === 'in_favour') return vote.by_name ? '–' : vote.in_favour;
    return vote.box || (vote.secret && name !== 'confirmed') ? '–' : vote[name];
  }

  const about = (vote: VoteWitnesses) =>
    [
      !vote.by_name && t(`votes.${vote.outcome}`),
      t('votes.announced', { time: clock(vote.at) }),
      vote.secret && t(vote.box ? 'box.method' : 'votes.secret'),
      thresholds.length > 1 && t('votes.needed', { of: `${vote.needed}/${vote.base}` }),
    ]
      .filter(Boolean)
      .join(', ');

  /** A show of hands in one room is the ordinary way to vote, and no cause for a warning. */
  function weight(vote: VoteWitnesses) {
    if (vote.stands_without_doubtful) return 'stands';
    return vote.replaced || vote.unseen || vote.telephone_ballots ? 'falls' : 'hands';
  }

  const doubts = (vote: VoteWitnesses) =>
    [
      vote.by_telephone && t('votes.by_telephone', { n: vote.by_telephone }),
      vote.replaced && t('votes.replaced', { n: vote.replaced }),
      vote.unseen && t('votes.unseen', { n: vote.unseen }),
      (vote.replaced || vote.unseen || !vote.stands_without_doubtful) && t(`votes.${weight(vote)}`),
      vote.outcome === 'rejected' && vote.confirmed && !vote.secret && t('votes.others'),
      vote.secret && remark(vote.box ? 'votes.box' : 'votes.counters'),
      vote.unable && remark('votes.unable', { n: vote.unable }),
    ]
      .filter(Boolean)
      .join(' ');
</script>

<section aria-labelledby="votes-title">
  <header>
    <h2 id="votes-title">{t('votes.title')}</h2>
    {#if thresholds.length === 1}<p>{t('votes.each', { of: thresholds[0]! })}</p>{/if}
  </header>
  {#if votes.length}
    <table>
      <thead>
        <tr>
          <th scope="col">{t('votes.motion')}</th>
          {#each COUNTS as name (name)}<th scope="col" class="n">{t(`votes.${name}`)}</th>{/each}
          <th scope="col">{t('votes.result')}</th>
        </tr>
      </thead>
      {#each votes as vote (vote.seq)}
        {const result = $derived(vote.box ?? vote.paper)}
        <tbody>
          <tr>
            <th scope="row">
              <div class="motion">
                {#if onplay}<Button small onclick={() => onplay(vote)}>
                    {#snippet icon()}<Play size={18} />{/snippet}
                    {say('listen')}<span class="sr"> {vote.title}</span>
                  </Button>{/if}
                <p><b>{vote.title}</b>{about(vote)}</p>
              </div>
            </th>
            {#each COUNTS as name (name)}
              {const figure = $derived(count(vote, name))}
              <td class={['n', name, { unknown: figure === '–' }]} data-label={t(`votes.${name}`)}>
                {figure}
              </td>
            {/each}
            <td data-label={t('votes.result')}>
              <span class="label tone-{vote.tone}">
                <ToneIcon tone={vote.tone} size={18} />{vote.label}
              </span>
            </td>
          </tr>
          {#if result}
            <tr><td colspan="6"><SecretVote {result} box={vote.box} base={vote.base} /></td></tr>
          {/if}
          {#if doubts(vote)}
            <tr class={['doubts', { falls: weight(vote) === 'falls' || vote.tone === 'doubt' }]}>
              <td colspan="6">{doubts(vote)}</td>
            </tr>
          {/if}
        </tbody>
      {/each}
    </table>
  {:else}
    <p class="none">{t(known ? 'votes.none' : 'votes.unchecked')}</p>
  {/if}
</section>

<style>
  section {
    container-type: inline-size;
    font-size: 1rem;
    line-height: 1.35;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 16px;
    padding: 12px 20px 4px;
  }
  h2 {
    font-size: 1.125rem;
  }
  header p,
  th,
  .none,
  .doubts {
    color: var(--ink-2);
  }
  .none {
    padding: 0 20px 12px;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  tbody {
    border-top: 1px solid var(--line);
  }
  th,
  td {
    padding: 6px;
    font-weight: 400;
    text-align: left;
  }
  thead th {
    padding-top: 0;
    vertical-align: bottom;
    text-wrap: balance;
  }
  tr > :first-child {
    padding-left: 20px;
  }
  tr > :last-child {
    padding-right: 20px;
  }
  tbody th {
    width: 42%;
    overflow-wrap: anywhere;
  }
  .motion {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 12px;
  }
  .motion p {
    flex: 1 1 10rem;
  }
  b {
    display: block;
    font-size: 1.0625rem;
    font-weight: 600;
    color: var(--ink);
  }
  .n {
    text-align: center;
  }
  td.n {
    font-size: 1.25rem;
  }
  .in_favour,
  .confirmed {
    font-weight: 700;
  }
  @container (min-width: 37.01rem) {
    .confirmed {
      border-left: 1px solid var(--line);
    }
  }
  thead th:last-child {
    width: 10.75rem;
  }
  .label {
    display: flex;
    align-items: center;
    gap: 6px;
    font-weight: 600;
  }
  .tone-good {
    color: var(--ok);
  }
  .tone-doubt,
  .falls {
    color: var(--warn);
  }
  .tone-bad {
    color: var(--red-ink);
  }
  .doubts td {
    padding-top: 0;
  }
  .falls td {
    font-weight: 600;
  }
  /* Too narrow for six columns: each vote becomes a list. */
  @container (max-width: 37rem) {
    thead {
      display: none;
    }
    table,
    tbody,
    tr {
      display: block;
    }
    tbody {
      margin-top: 4px;
      padding: 8px 20px;
    }
    tbody tr > th,
    tbody tr > td,
    tbody tr > :first-child,
    tbody tr > :last-child {
      display: block;
      width: auto;
      padding: 2px 0;
    }
    tbody tr > td[data-label] {
      display: flex;
      flex-wrap: wrap;
      justify-content: space-between;
      gap: 0 12px;
      font-size: 1rem;
    }
    tbody tr > td.unknown[data-label] {
      display: none;
    }
    td[data-label]::before {
      content: attr(data-label);
      font-weight: 400;
      text-align: left;
      color: var(--ink-2);
    }
  }
</style>
