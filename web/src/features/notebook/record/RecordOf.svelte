<!-- The page of a member's record, for the leaders of their cell. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import { go } from '$lib/browser/router.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import { t } from '$texts/vi/record';
  import MemberDialog from '$features/accounts/people/MemberDialog.svelte';
  import Record from './Record.svelte';

  let { member }: { member: string } = $props();
  const loaded = resource(() => get(`/api/members/${member}/record`));
  const roster = resource(() => (cell.leads ? get(`/api/cells/${cell.id}/members`) : null));
  const listed = $derived(roster.value?.members.find((one) => one.id === member));
  let editing = $state(false);

  async function saved() {
    editing = false;
    await roster.reload();
    if (listed) await loaded.reload();
    else go('/dang-vien', { replace: true }); // deleted as entered by mistake
  }
</script>

<main class="page wide">
  <header>
    <div>
      <h1>{t('of')}</h1>
      <p class="second">{t('logged')}</p>
    </div>
    {#if listed}
      <Button small onclick={() => (editing = true)}>
        {#snippet icon()}<Pencil size={18} />{/snippet}
        {t('edit')}
      </Button>
    {/if}
  </header>
  <Loaded of={loaded}>
    {#snippet children(record)}<Record {record} onchange={loaded.reload} />{/snippet}
  </Loaded>
</main>
{#if editing && listed}
  <MemberDialog cell={cell.id} member={listed} onclose={() => (editing = false)} onsaved={saved} />
{/if}

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 16px;
  }
</style>
