<!-- Below the row of a cell that other officers follow: asking for access, and granted dossiers. -->
<script lang="ts">
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import Button from '$lib/ui/Button.svelte';
  import { access } from '$texts/vi/access';
  import { t } from '$texts/vi/officer';
  import AccessRequest from '$features/accounts/access/AccessRequest.svelte';

  let { tile }: { tile: Pick<CellTile, 'peer_id' | 'cell_id' | 'name'> & Partial<CellTile> } =
    $props();
  const say = texts(access);
  let request = $state<'none' | 'open' | 'sent'>('none');
</script>

<div>
  {#if request === 'sent'}
    <p class="meta" role="status">{say('grant.sent')}</p>
  {:else}
    <Button small kind="quiet" onclick={() => (request = 'open')}>
      {say('grant.ask')}<span class="sr">{tile.name}</span>
    </Button>
  {/if}
  {#each tile.dossiers ?? [] as { session_id, meets_at } (session_id)}
    <Button small kind="quiet" href="/ho-so/{session_id}">
      {t('line.accepted', { day: day(meets_at) })}
    </Button>
  {/each}
</div>
{#if request === 'open'}
  <AccessRequest
    title={say('grant.ask.cell', { name: tile.name })}
    of={{ peer_id: tile.peer_id, cell_id: tile.cell_id }}
    followers={tile.followers}
    onasked={() => (request = 'sent')}
    onclose={() => (request = 'none')}
  />
{/if}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  :global(li) > div {
    padding: 0 14px 8px;
  }
</style>
