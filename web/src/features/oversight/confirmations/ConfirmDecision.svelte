<!-- What a vote decided: the voted text, the result for each name, and a counter's figures. -->
<script lang="ts">
  import type { MemberStatement } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { formatDate } from '$lib/ui/date-input';
  import { confirm } from '$texts/vi/confirm';

  let { vote }: { vote: MemberStatement['votes'][number] } = $props();
  const t = texts(confirm);
  const people = $derived((vote.people ?? []).toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0)));
  const draft = $derived(vote.adopted ?? vote.rejected);

  function figure(n: number, column: number) {
    const name = vote.count?.columns[column] ?? '';
    return `${n} ${lookUp(confirm, `column.${name}`, { n }) ?? lookUp(confirm, `result.${name}`) ?? name}`;
  }
</script>

{#if draft}
  <blockquote>
    {#each draft.parts as part, index (index)}
      <p class={['part', { strong: part.kind === 'section' }]}>{`${part.label} ${part.text}`}</p>
    {/each}
    {#each draft.tasks as { name, text, due }, index (index)}
      <p>
        {t(name ? 'task' : 'task.unassigned', { name, text })}
        {#if due}{t('task.due', { day: formatDate(due) })}{/if}
      </p>
    {/each}
  </blockquote>
{/if}
{#each people as { name, result, votes }, index (index)}
  <p class={{ strong: result === 'elected' }}>
    {t(votes === null ? 'person' : 'person.votes', {
      name,
      result: lookUp(confirm, `result.${result}`) ?? result,
      n: votes ?? 0,
    })}
  </p>
{/each}
{#if vote.count}
  {const { issued, returned, valid, invalid, rows } = $derived(vote.count)}
  <blockquote>
    <p class="strong">{t('count')}</p>
    <p>{t('count.papers', { issued, returned, valid, invalid })}</p>
    {#each rows as { name, marks }, index (index)}
      {const result = $derived(marks.map(figure).join(', '))}
      <p>{name ? t('person', { name, result }) : result}</p>
    {/each}
  </blockquote>
{/if}

<style>
  blockquote {
    margin: 8px 0 4px;
    padding-left: 12px;
    border-left: 3px solid var(--line-strong);
  }
  p {
    margin-top: 6px;
    overflow-wrap: anywhere;
  }
  .part {
    white-space: pre-line;
  }
  .strong {
    font-weight: 600;
  }
</style>
