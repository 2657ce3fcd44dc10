<!-- Turnout and result of a secret vote on devices, and what was checked of it. -->
<script lang="ts">
  import type { VoteWitnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import Grounds from '$features/verify/Grounds.svelte';

  let { box, base }: { box: NonNullable<VoteWitnesses['box']>; base: number } = $props();
  const t = texts(answers);
</script>

<p>
  <b>{box.sentence}.</b>
  {t('box.voted', { n: box.voted, base })}
  {#if box.invalid}{t('box.invalid', { n: box.invalid })}{/if}
</p>
<Grounds grounds={box.checks} />
<details>
  <summary>{t('box.figures')}</summary>
  <ul>
    {#each box.rows as row, at (at)}
      <li>
        {#if row.name}<b>{row.name}</b>{/if}
        {row.figures}
      </li>
    {/each}
  </ul>
  <p>{t('box.opened', { names: box.opened_by })}</p>
</details>

<style>
  b {
    font-weight: 600;
  }
  summary {
    padding: 14px 0;
    font-weight: 600;
    color: var(--ink-2);
    cursor: pointer;
  }
  li {
    padding-bottom: 6px;
    overflow-wrap: anywhere;
  }
  li b {
    display: block;
  }
  details p {
    color: var(--ink-2);
  }
</style>
