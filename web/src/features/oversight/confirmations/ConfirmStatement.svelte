<!-- What the session's log says of one member: attendance, votes, results and words. -->
<script lang="ts">
  import type { MemberStatement } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import Radios from '$lib/ui/Radios.svelte';
  import { circumstances } from '$texts/vi/circumstances';
  import { confirm } from '$texts/vi/confirm';
  import ConfirmDecision from './ConfirmDecision.svelte';
  import type { Missed } from './confirm';

  interface Props {
    statement: MemberStatement;
    /** Its first lines are the page's heading. */
    page?: boolean;
    missed?: Missed;
  }
  let { statement, page = false, missed = $bindable({}) }: Props = $props();
  const record = $derived(statement.record);
  const t = texts(confirm);
  const part = $derived(t(`part.${statement.part}`));
  const times = $derived({
    from: clock(statement.came_at ?? statement.opened_at),
    to: clock(statement.left_at ?? statement.ended_at),
    day: day(statement.opened_at).slice(0, 5),
  });
  const call = (of: { by_telephone?: boolean | null }) =>
    of.by_telephone ? `, ${t('by_telephone')}` : '';
  const place = $derived(
    statement.place ? `, ${t(`place.${statement.place}`)}${call(statement)}` : '',
  );

  function result({ outcome, in_favour, base }: MemberStatement['votes'][number]) {
    const word = t(`outcome.${outcome}`);
    if (in_favour === null || base === null) return word;
    return t('figures', { outcome: word, n: in_favour, base });
  }
</script>

{#snippet heading()}{part}{#if statement.came_at}{' '}<span>{t('when', times)}</span>{/if}{/snippet}

{#snippet why(name: string, of: 'vote' | 'session')}
  {#if missed[name]}
    <Radios
      label={t(`missed.${of}`)}
      options={(['by_choice', 'unable'] as const).map((value) => ({
        value,
        label: t(`missed.${of}.${value}`),
      }))}
      bind:value={() => missed[name] ?? '', (value) => (missed = { ...missed, [name]: value })}
    />
  {/if}
{/snippet}

<div>
  {#if page}<h1>{@render heading()}</h1>{:else}<b>{@render heading()}</b>{/if}
  {#if !statement.came_at}<p>{t('when.session', times)}</p>{/if}
  <p>{statement.cell_name}{place}</p>
  {#if !statement.completed}<p>{t('unfinished')}</p>{/if}
  {#if record && statement.came_at}
    {const periods = $derived(
      record.absences.map(({ start, end }) => `${clock(start)}–${clock(end)}`),
    )}
    <p>
      {t('present', { n: record.minutes, of: record.session_minutes })}
      {#if periods.length}{t('away', { periods: periods.join(', ') })}{/if}
    </p>
  {/if}
  {#if record?.circumstance}
    {const reason = $derived(lookUp(circumstances, `circumstance.${record.circumstance}`))}
    <p>{t('afar', { reason: reason ?? record.circumstance })}</p>
  {/if}
  {#each statement.recovered_at ?? [] as at (at)}
    <p><b>{t('recovered', { time: clock(at), day: day(at) })}</b></p>
  {/each}
  {@render why('session', 'session')}
</div>
{#if statement.votes.length}
  <ul>
    {#each statement.votes as vote, index (index)}
      <li>
        <p>
          {(vote.adopted ?? vote.rejected)?.title ||
            vote.title ||
            t('untitled', { time: clock(vote.at) })}
        </p>
        <b>{t(`own.${vote.own}`)}{call(vote)}</b>
        {@render why(vote.at, 'vote')}
        {#if !vote.people}<p>{result(vote)}</p>{/if}
        <ConfirmDecision {vote} />
      </li>
    {/each}
  </ul>
{/if}
{#if record?.words.length}
  <ul>
    {#each record.words as { kind, text }, index (index)}
      <li>
        <b>{t('words.minuted', { act: lookUp(confirm, `words.${kind}`) ?? t('words.opinion') })}</b>
        <p class="words">{text || t('words.secret')}</p>
      </li>
    {/each}
  </ul>
{:else if record && statement.came_at}
  <p>{t('words.none')}</p>
{/if}

<style>
  h1 {
    margin-bottom: 4px;
  }
  span {
    display: block;
  }
  p {
    font-size: 1rem;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .words {
    white-space: pre-line;
  }
  ul {
    padding: 0 16px;
    list-style: none;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  li {
    padding: 8px 0;
    line-height: 1.35;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
</style>
