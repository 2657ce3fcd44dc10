<!-- What the session's log says of one member: attendance, votes and results. -->
<script lang="ts">
  import type { MemberStatement } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { clock, day } from '$lib/i18n/format';
  import { confirm } from '$texts/vi/confirm';
  import ConfirmDecision from './ConfirmDecision.svelte';

  /** `page`: its first lines are the page's heading. */
  let { statement, page = false }: { statement: MemberStatement; page?: boolean } = $props();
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

<div>
  {#if page}<h1>{@render heading()}</h1>{:else}<b>{@render heading()}</b>{/if}
  {#if !statement.came_at}<p>{t('when.session', times)}</p>{/if}
  <p>{statement.cell_name}{place}</p>
  {#if !statement.completed}<p>{t('unfinished')}</p>{/if}
</div>
{#if statement.votes.length}
  <ul>
    {#each statement.votes as vote, index (index)}
      <li>
        <p>{vote.adopted?.title || vote.title || t('untitled', { time: clock(vote.at) })}</p>
        <b>{t(`own.${vote.own}`)}{call(vote)}</b>
        {#if !vote.people}<p>{result(vote)}</p>{/if}
        <ConfirmDecision {vote} />
      </li>
    {/each}
  </ul>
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
