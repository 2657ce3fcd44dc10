<!-- The changes of a cell's roster, the newest first, at the times when they arrived. -->
<script lang="ts">
  import Button from '$lib/ui/Button.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Technical from '$lib/ui/Technical.svelte';
  import { t, when, type RegisterLine } from './register';

  let { lines, head }: { lines: RegisterLine[]; head: string } = $props();
  const FIRST_SHOWN = 3;
  let all = $state(false);
</script>

<h2>{t('history')}</h2>
<Rows>
  {#each all ? lines : lines.slice(0, FIRST_SHOWN) as line (line.n)}
    <li>
      <div>
        <p class="second">{when(line.at)}</p>
        {#if line.restored}<p>{t('history.restored')}</p>{/if}
        {#each line.changes as change, n (n)}
          <p class="change">{change}</p>
        {:else}
          <p>{t('history.first', { n: line.members })}</p>
        {/each}
      </div>
    </li>
  {/each}
</Rows>
{#if !all && lines.length > FIRST_SHOWN}
  <Button small onclick={() => (all = true)}>
    {t('history.earlier', { n: lines.length - FIRST_SHOWN })}
  </Button>
{/if}
<Technical><p class="head">{t('history.signed')} {head}</p></Technical>

<style>
  .change::first-letter {
    text-transform: uppercase;
  }
  .head {
    overflow-wrap: anywhere;
  }
</style>
