<!-- The cells whose register the officer may read. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { resource } from '$lib/state/resource.svelte';
  import Chip from '$lib/ui/Chip.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { cellPath } from '../desk/measures';
  import OfficerPage from '../portal/OfficerPage.svelte';
  import { t } from './register';

  const found = resource(() => get('/api/officer/register'));
</script>

<OfficerPage title={t('title')}>
  <Loaded of={found}>
    {#snippet children({ cells })}
      {#if cells.length}
        <Rows>
          {#each cells as cell (cellPath(cell))}
            <li>
              <div>
                <a href="/cap-tren/so-dang-ky/{cellPath(cell)}">{cell.name}</a>
                {#if cell.key}
                  <p class="second">{t('origin', { server: cell.server, key: cell.key })}</p>
                {/if}
              </div>
              {#if cell.changed_at}
                <p class="second">{t('changed', { day: day(cell.changed_at) })}</p>
              {:else}
                <Chip>{t('unsent')}</Chip>
              {/if}
            </li>
          {/each}
        </Rows>
      {:else}
        <p class="second">{t('none')}</p>
      {/if}
    {/snippet}
  </Loaded>
</OfficerPage>

<style>
  a {
    padding: 12px 0;
    font-weight: 600;
  }
</style>
