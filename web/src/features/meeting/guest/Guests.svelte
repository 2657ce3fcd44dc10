<!-- The officers who attend as guests; the chair also sees who asks to. -->
<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import type { SessionView } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import Button from '$lib/ui/Button.svelte';
  import { guest } from '$texts/vi/guest';

  interface Props {
    view: SessionView;
    onanswer?: (body: { guest: string; admitted: boolean }) => void;
  }
  let { view, onanswer }: Props = $props();
  const t = texts(guest);
  const decides = $derived(onanswer && view.may.includes('answer-guest'));
</script>

{#each view.guests ?? [] as { id, name, committee, admitted } (id)}
  {#if admitted || decides}
    <div>
      <Eye size={22} />
      <p role="status">{t(admitted ? 'in' : 'asking', { name, committee })}</p>
      {#if decides}
        {#if !admitted}<Button small onclick={() => onanswer?.({ guest: id, admitted: true })}
            >{t('admit')}</Button
          >{/if}
        <Button small kind="quiet" onclick={() => onanswer?.({ guest: id, admitted: false })}
          >{t(admitted ? 'dismiss' : 'refuse')}</Button
        >
      {/if}
    </div>
  {/if}
{/each}

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
    padding: 6px var(--side);
    background: var(--sunken);
    color: var(--ink);
  }
  p {
    flex: 1 1 200px;
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
</style>
