<!-- What a vote decided: the adopted text, or the result for each name, winners first. -->
<script lang="ts">
  import type { MemberStatement } from '$lib/api/types';
  import { lookUp, texts } from '$lib/i18n';
  import { formatDate } from '$lib/ui/date-input';
  import { confirm } from '$texts/vi/confirm';

  let { vote }: { vote: MemberStatement['votes'][number] } = $props();
  const t = texts(confirm);
  const people = $derived((vote.people ?? []).toSorted((a, b) => (b.votes ?? 0) - (a.votes ?? 0)));
</script>

{#if vote.adopted}
  <blockquote>
    {#each vote.adopted.parts as part, index (index)}
      <p class={['part', { strong: part.kind === 'section' }]}>{`${part.label} ${part.text}`}</p>
    {/each}
    {#each vote.adopted.tasks as { name, text, due }, index (index)}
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
