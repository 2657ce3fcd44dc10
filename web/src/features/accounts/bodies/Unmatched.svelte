<!-- The bodies that paired installations name for their cells, and that this tree lacks. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { resource } from '$lib/state/resource.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { t } from '$texts/vi/rulings';

  const unmatched = resource(() => get('/api/admin/unmatched-bodies')).poll(30_000);
  const bodies = $derived(unmatched.value?.bodies ?? []);
</script>

<ErrorText text={unmatched.error} />
{#if bodies.length}
  <details open={bodies.length <= 3}>
    <summary>{t('unmatched')}: {bodies.length}</summary>
    <p class="second">{t('unmatched.help')}</p>
    <Rows>
      {#each bodies as one (one)}
        <li>
          <div>
            <b>{one.name}{one.code && ` (${one.code})`}</b>
            <span>
              {t('unmatched.line', { n: one.count, peer: one.peer_name, body: one.body_name })}
            </span>
            <span class="meta">{one.cells.join(', ')}</span>
          </div>
        </li>
      {/each}
    </Rows>
  </details>
{/if}

<style>
  summary {
    min-height: 48px;
    padding: 10px 0;
    font-weight: 600;
    cursor: pointer;
  }
</style>
