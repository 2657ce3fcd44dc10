<!-- Cells of this installation, and who leads them. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import Plus from '@lucide/svelte/icons/plus';
  import UserCog from '@lucide/svelte/icons/user-cog';
  import Users from '@lucide/svelte/icons/users';
  import { get, post, put } from '$lib/api/client';
  import type { Cell, CellBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import { admin } from '$texts/vi/admin';
  import FirstSteps from './FirstSteps.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Roles from './Roles.svelte';

  const t = texts(admin);
  const cells = resource(() => get('/api/cells'));
  let editing = $state.raw<Cell | 'new' | null>(null);
  let roles = $state.raw<Cell | null>(null);
  let name = $state('');
  let committee = $state('');
  let code = $state('');

  function edit(cell: Cell | 'new') {
    const from = cell === 'new' ? (cells.value?.cells[0] ?? null) : cell;
    name = cell === 'new' ? '' : cell.name;
    committee = from?.committee ?? '';
    code = cell === 'new' ? '' : cell.code;
    editing = cell;
  }

  async function save() {
    const body: CellBody = { name: name.trim(), committee: committee.trim(), code: code.trim() };
    if (editing === 'new') await post('/api/cells', body);
    else if (editing) await put(`/api/cells/${editing.id}`, body);
    editing = null;
    void cells.reload();
  }
</script>

{#if cells.value}
  <FirstSteps
    cells={cells.value.cells}
    onadd={() => edit('new')}
    ongive={(cell) => (roles = cell)}
  />
{/if}
<div>
  <Button small onclick={() => edit('new')}>
    {#snippet icon()}<Plus size={20} />{/snippet}
    {t('cells.add')}
  </Button>
</div>
<Loaded of={cells}>
  {#snippet children(value)}
    {#if value.cells.length}
      <Rows>
        {#each value.cells as cell (cell.id)}
          <li>
            <div>
              <b>{cell.name}</b>
              <span class="meta">
                {cell.committee}{#if cell.code}, {cell.code}{/if}. {t('cells.counts', {
                  official: cell.official,
                  probationary: cell.probationary,
                })}
              </span>
            </div>
            <Button small kind="quiet" href="/chi-bo/{cell.id}?phan=members">
              {#snippet icon()}<Users size={20} />{/snippet}
              {t('cells.members')}<span class="sr"> {cell.name}</span>
            </Button>
            <Button small kind="quiet" onclick={() => (roles = cell)}>
              {#snippet icon()}<UserCog size={20} />{/snippet}
              {t('cells.roles')}<span class="sr"> {cell.name}</span>
            </Button>
            <Button small kind="quiet" onclick={() => edit(cell)}>
              {#snippet icon()}<Pencil size={18} />{/snippet}
              {t('cells.edit')}<span class="sr"> {cell.name}</span>
            </Button>
          </li>
        {/each}
      </Rows>
    {:else}
      <p class="second">{t('cells.none')}</p>
    {/if}
  {/snippet}
</Loaded>
{#if editing}
  <FormDialog
    title={editing === 'new' ? t('cell.title.new') : t('cell.title.edit')}
    act={t('save')}
    cancel={t('cancel')}
    onact={save}
    onclose={() => (editing = null)}
  >
    <Field label={t('cell.name')} bind:value={name} maxlength={120} />
    <Field label={t('cell.committee')} bind:value={committee} maxlength={120} />
    <Field label={t('cell.code')} hint={t('cell.code.hint')} bind:value={code} maxlength={40} />
  </FormDialog>
{/if}
{#if roles}
  <Roles
    cell={roles}
    onclose={() => {
      roles = null;
      void cells.reload();
    }}
  />
{/if}
