<!-- Result of a secret vote; on devices, also its turnout and what was checked of it. -->
<script lang="ts">
  import type { VoteWitnesses } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { answers } from '$texts/vi/answers';
  import Grounds from '$features/verify/Grounds.svelte';

  interface Props {
    result: NonNullable<VoteWitnesses['paper']>;
    box: VoteWitnesses['box'];
    base: number;
  }
  let { result, box, base }: Props = $props();
  const t = texts(answers);
</script>

<p>
  <b>{result.sentence}.</b>
  {#if box}{t('box.voted', { n: box.voted, base })}{/if}
  {#if box?.invalid}{t('box.invalid', { n: box.invalid })}{/if}
</p>
{#if box}<Grounds grounds={box.checks} />{/if}
<details>
  <summary>{t('box.figures')}</summary>
  <ul>
    {#each result.rows as row, at (at)}
      <li>
        {#if row.name}<b>{row.name}</b>{/if}
        {row.figures}
      </li>
    {/each}
  </ul>
  {#if box}<p>{t('box.opened', { names: box.opened_by })}</p>{/if}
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
