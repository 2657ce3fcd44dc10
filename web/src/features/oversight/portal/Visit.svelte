<!-- Asks to attend a running session. Only a recorded session has a room to enter. -->
<script lang="ts">
  import { post } from '$lib/api/client';
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { Action } from '$lib/state/action.svelte';
  import Button from '$lib/ui/Button.svelte';
  import ErrorText from '$lib/ui/ErrorText.svelte';
  import { guest } from '$texts/vi/guest';

  let { tile }: { tile: CellTile } = $props();
  const action = new Action();
  const visit = (session_id: string) =>
    action.run(async () =>
      location.assign((await post('/api/officer/visits', { session_id })).url),
    );
</script>

{#if tile.followed && tile.recorder === 'recording' && tile.session_id}
  {const id = $derived(tile.session_id)}
  <Button small kind="quiet" busy={action.busy} onclick={() => visit(id)}>
    {texts(guest)('visit')}
  </Button>
  <ErrorText text={action.error} />
{/if}
