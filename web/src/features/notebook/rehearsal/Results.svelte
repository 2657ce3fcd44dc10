<!-- Whose camera, microphone and ballot have worked in a rehearsal. -->
<script lang="ts">
  import Chip from '$lib/ui/Chip.svelte';
  import { t } from '$texts/vi/rehearsal';
  import { t as tested } from '$texts/vi/device-test';
  import type { Rehearsal } from './latest';

  let { people }: { people: Rehearsal['people'] } = $props();
  const CHECKS = ['camera', 'microphone', 'voted'] as const;
  const joined = $derived(people.filter((one) => one.joined || one.device_test));
  const absent = $derived(people.filter((one) => !joined.includes(one)).map((one) => one.name));
  const several = $derived(people.length > 1);
</script>

{#if several}<p>{t('results.joined', { joined: joined.length, all: people.length })}</p>{/if}
{#if joined.length}
  <table>
    <thead>
      <tr>
        <th scope="col">{t('name')}</th>
        {#each CHECKS as check (check)}<th scope="col">{t(check)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each joined as one, n (n)}
        <tr>
          <th scope="row">
            {one.name}
            <p class={['meta', { failed: one.device_test && one.device_test !== 'passed' }]}>
              {tested(one.device_test ?? 'untried')}
            </p>
          </th>
          {#each CHECKS as check (check)}
            <td>
              {#if check === 'voted' && !one.may_vote}
                <span class="meta">{t('no.vote')}</span>
              {:else}
                <Chip kind={one[check] ? 'ok' : 'warn'}>{t(one[check] ? 'yes' : 'no')}</Chip>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  {#if several}<p class="meta">{t('results.how')}</p>{/if}
{/if}
{#if several && absent.length}
  <p class="second">{t('results.absent', { names: absent.join(', ') })}</p>
{/if}

<style>
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: 1rem;
  }
  th,
  td {
    padding: 8px 2px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    overflow-wrap: anywhere;
  }
  .failed {
    color: var(--warn);
    font-weight: 600;
  }
  tbody th {
    font-weight: 400;
  }
</style>
