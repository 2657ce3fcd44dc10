<!-- Phones the contact that the committee noted for a cell's installation, if there is one. -->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone';
  import type { CellTile } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { desk } from '$texts/vi/desk';

  let { tile, brief = false }: { tile?: CellTile; brief?: boolean } = $props();
</script>

{#if tile?.phone}
  <Button small kind="quiet" href="tel:{tile.phone}">
    {#snippet icon()}<Phone size={18} />{/snippet}
    {texts(desk)('board.call', { name: tile.contact })}{brief ? '' : `, ${tile.phone}`}
  </Button>
{/if}
