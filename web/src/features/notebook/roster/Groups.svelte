<!-- A cell's party groups, each with its head. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import Plus from '@lucide/svelte/icons/plus';
  import { get } from '$lib/api/client';
  import { cell } from '$lib/state/cell.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { forRecord, t } from '$texts/vi/roster';
  import CellPage from '$lib/ui/CellPage.svelte';
  import ForLeaders from '$lib/ui/ForLeaders.svelte';
  import GroupDialog from './GroupDialog.svelte';
  import type { PartyGroup } from './roster';

  const loaded = resource(() =>
    cell.leads
      ? Promise.all([get(`/api/cells/${cell.id}/groups`), get(`/api/cells/${cell.id}/members`)])
      : null,
  );
  const groups = $derived(loaded.value?.[0].groups ?? []);
  const members = $derived(loaded.value?.[1].members.filter((one) => !one.left_at) ?? []);
  let editing = $state.raw<PartyGroup | 'new' | null>(null);

  const groupOf = (id: string) =>
    groups.find((one) => one.head_id === id || one.member_ids.includes(id));
  const names = (ids: string[]) =>
    members.flatMap((one) => (ids.includes(one.id) ? one.name : [])).join(', ');
  const without = $derived(members.flatMap((one) => (groupOf(one.id) ? [] : one.id)));
</script>

<CellPage title={t('groups')}>
  {#snippet acts()}
    {#if loaded.value}
      <Button small onclick={() => (editing = 'new')}>
        {#snippet icon()}<Plus size={20} />{/snippet}
        {t('group.add')}
      </Button>
    {/if}
  {/snippet}
  <ForLeaders>
    <Loaded of={loaded}>
      {#if groups.length}
        <Rows>
          {#each groups as group (group.id)}
            <li>
              <div>
                <b>{group.name}</b>
                {#if group.head_id}
                  {const n = $derived(group.member_ids.length + 1)}
                  <span>{t('group.summary', { name: names([group.head_id]), n })}</span>
                {:else}
                  <span class="warn">{t('group.headless')}</span>
                {/if}
                <span class="meta">{names(group.member_ids)}</span>
              </div>
              <Button small kind="quiet" onclick={() => (editing = group)}>
                {#snippet icon()}<Pencil size={18} />{/snippet}
                {t('group.edit')}<span class="sr"> {group.name}</span>
              </Button>
            </li>
          {/each}
        </Rows>
        {#if without.length}
          <h2>{t('groups.without')}</h2>
          <p>{names(without)}</p>
        {/if}
      {:else}
        <p class="second">{t('groups.none')}</p>
      {/if}
    </Loaded>
  </ForLeaders>
</CellPage>
{#if editing}
  <GroupDialog
    cell={cell.id}
    group={editing === 'new' ? null : editing}
    suggested={forRecord('group.numbered', { n: groups.length + 1 })}
    free={members.filter((one) => (groupOf(one.id) ?? editing) === editing)}
    onclose={() => (editing = null)}
    onsaved={() => {
      editing = null;
      void loaded.reload();
    }}
  />
{/if}

<style>
  .warn {
    font-weight: 600;
    color: var(--warn);
  }
</style>
