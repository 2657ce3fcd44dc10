<!-- Reminds a cell of its late report. -->
<script lang="ts" module>
  /** The sessions reminded of since the page was loaded, shared by all buttons for a session. */
  const reminded = $state<(string | null)[]>([]);
</script>

<script lang="ts">
  import { post } from '$lib/api/client';
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { day } from '$lib/i18n/format';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { dispatches, forRecord } from '$texts/vi/dispatches';

  let { tile, primary = false }: { tile: CellTile; primary?: boolean } = $props();
  const t = texts(dispatches);
  const action = new Action();
  const remind = () =>
    action.run(async () => {
      const { peer_id, cell_id, name, session_id, title, starts_at } = tile;
      await post('/api/officer/dispatches', {
        kind: 'reminder',
        cells: [{ peer_id, cell_id, name }],
        title: forRecord('remind.title', { title, day: day(starts_at ?? new Date()) }),
      });
      reminded.push(session_id);
    });
</script>

{#if reminded.includes(tile.session_id)}
  <span class="meta" role="status">{t('reminded')}</span>
{:else}
  <Button small={!primary} kind={primary ? 'primary' : 'quiet'} busy={action.busy} onclick={remind}>
    {t('remind')}<span class="sr">: {tile.name}</span>
  </Button>
  <ErrorText text={action.error} />
{/if}
