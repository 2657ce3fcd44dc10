<!-- The header's link to the inbox, with the number of items that wait. -->
<script lang="ts">
  import Inbox from '@lucide/svelte/icons/inbox';
  import { t } from '$texts/vi/officer';
  import { useInbox } from './inbox.svelte';

  let { compact, current }: { compact: boolean; current: boolean } = $props();
  const inbox = useInbox();
  inbox.poll();
</script>

<a href="/cap-tren/hop-thu" class={{ compact }} aria-current={current ? 'page' : undefined}>
  <Inbox size={22} /><span class={{ sr: compact }}>{t('inbox')}</span>
  {#if inbox.items.length}<b>{inbox.items.length}</b>{/if}
</a>

<style>
  a {
    position: relative;
    display: flex;
    align-items: center;
    gap: 8px;
    min-height: 48px;
    padding: 0 12px;
    border-radius: var(--r-small);
    font-size: 1rem;
    font-weight: 600;
    text-decoration: none;
  }
  a:hover,
  a[aria-current] {
    background: var(--sunken);
  }
  b {
    min-width: 1.5rem;
    padding: 0 6px;
    border-radius: 1rem;
    background: var(--ink);
    color: var(--surface);
    text-align: center;
  }
  .compact b {
    position: absolute;
    top: -2px;
    right: -2px;
  }
</style>
