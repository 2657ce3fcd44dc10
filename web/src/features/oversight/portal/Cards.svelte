<!-- The board's most urgent rows as cards. The one that the next-step bar names is marked. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { t } from '$texts/vi/officer';
  import { shortName } from './board';
  import CallCell from './CallCell.svelte';
  import RemindCell from './RemindCell.svelte';
  import { reasonText } from './row-texts';
  import RowLink from './RowLink.svelte';
  import type { Row } from './rows';
  import Status from './Status.svelte';
  import Visit from './Visit.svelte';

  let { rows, next }: { rows: Row[]; next?: Row } = $props();
</script>

{#if rows.length}
  <ul class="cards" aria-label={t('urgent')}>
    {#each rows as row (row.key)}
      {const tile = $derived(row.tile)}
      <li class={{ next: row.key === next?.key }}>
        <div class="link">
          <RowLink {row}>
            <span class="face">
              <span class="words">
                <Status {row} />
                <b>{shortName(row.name)}</b>
                <span class="meta">{reasonText(row)}</span>
              </span>
              {#if row.status !== 'late' && tile?.recorder !== 'recording'}<ChevronRight
                  size={20}
                />{/if}
            </span>
          </RowLink>
        </div>
        {#if tile && (row.status === 'late' || tile.recorder === 'recording')}
          <div class="action">
            {#if row.status !== 'late'}<Visit {tile} />
            {:else if tile.phone}<CallCell {tile} brief />
            {:else}<RemindCell {tile} />{/if}
          </div>
        {/if}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, max(19rem, 30%)), 1fr));
    gap: 12px;
  }
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-card);
    background: var(--surface);
  }
  .next {
    background: var(--sunken);
    box-shadow: inset 5px 0 var(--red);
  }
  .link {
    flex: 1 1 12rem;
    min-width: 0;
  }
  .face {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 12px 16px 12px 20px;
  }
  .words {
    display: grid;
    flex: 1;
    line-height: 1.33;
    overflow-wrap: anywhere;
  }
  .action {
    margin-left: auto;
    padding: 8px 16px 8px 4px;
  }
</style>
