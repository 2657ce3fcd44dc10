<!-- The officer's cells whose name has the words of `text`, each a link to its page. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import { day } from '$lib/i18n/format';
  import { matchesText } from '$lib/i18n/search';
  import { resource } from '$lib/state/resource.svelte';
  import LinkRows from '$lib/ui/LinkRows.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { cellPage } from '../portal/board';
  import { t } from './register';

  interface Props {
    text: string;
    /** Said when no cell matches. */
    empty?: string;
    oncount?: (count: number) => void;
  }
  let { text, empty, oncount }: Props = $props();
  const found = resource(() => get('/api/officer/register'));
  const rows = $derived(found.value?.cells.filter((cell) => matchesText(cell.name, text)) ?? []);
  $effect(() => void oncount?.(rows.length));
</script>

<Loaded of={found}>
  {#if rows.length}
    <LinkRows {rows} href={cellPage} columns>
      {#snippet children({ name, server, key, changed_at })}
        <b>{name}</b>
        {#if key}<span class="meta">{t('origin', { server, key })}</span>{/if}
        <span class="meta">
          {changed_at ? t('changed', { day: day(changed_at) }) : t('unsent')}
        </span>
      {/snippet}
    </LinkRows>
  {:else if empty}
    <p class="second">{empty}</p>
  {/if}
</Loaded>
