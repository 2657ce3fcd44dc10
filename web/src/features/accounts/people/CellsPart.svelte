<!-- Cells of this installation, and who leads them. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash-2';
  import UserCog from '@lucide/svelte/icons/user-cog';
  import Users from '@lucide/svelte/icons/users';
  import { untrack } from 'svelte';
  import { del, get, post, put } from '$lib/api/client';
  import type { Cell } from '$lib/api/types';
  import BodyPicker from '../bodies/BodyPicker.svelte';
  import { existing, subtree } from '../bodies/tree';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { matchesText } from '$lib/i18n/search';
  import { self } from '$lib/state/me.svelte';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import { admin } from '$texts/vi/admin';
  import { fieldValue } from '$texts/vi/edit';
  import { SHORT } from '../bodies/changes';
  import FirstBody from '../bodies/FirstBody.svelte';
  import LongList from '../bodies/LongList.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Roles from './Roles.svelte';

  const t = texts(admin);
  const cells = resource(() => get('/api/cells'));
  let editing = $state.raw<Cell | 'new' | null>(null);
  let roles = $state.raw<Cell | null>(null);
  let deleting = $state.raw<Cell | null>(null);

  const tree = resource(() => (self.me?.has_bodies ? get('/api/admin/bodies') : null));
  const bodies = $derived(existing(tree.value?.bodies ?? []));
  let shownBody = $state('');
  let typed = $state('');
  const within = $derived(subtree(bodies, shownBody));
  const found = $derived(
    (cells.value?.cells ?? []).filter(
      (one) =>
        (!shownBody || within.has(one.body_id || (tree.value?.root ?? ''))) &&
        (!typed || matchesText(`${one.name} ${one.code}`, typed)),
    ),
  );
  /** Of the cell in the form. Below the root, the body's name is the cell's committee. */
  let body = $state('');
  const inRoot = $derived(!body || body === tree.value?.root);

  function show(cell: Cell | 'new') {
    body = cell === 'new' ? shownBody || (bodies[0]?.id ?? '') : (cell.body_id ?? '');
    editing = cell;
  }

  function open(cell: Cell | null) {
    const committee = cells.value?.cells.find((one) => !one.body_id)?.issuer ?? '';
    return new Edit(cell, {
      formOf: (one) => ({
        name: one?.name ?? '',
        committee: one?.committee ?? committee,
        code: one?.code ?? '',
      }),
      reload: async () => (await get('/api/cells')).cells.find(({ id }) => id === cell?.id),
      describe: ({ path, after }) =>
        fieldValue(t(`cell.${path[0] as 'name' | 'committee' | 'code'}`), after),
    });
  }
  const edit = $derived(editing && untrack(() => open(editing === 'new' ? null : editing)));

  async function save() {
    await edit?.save((form, read) =>
      read
        ? put(`/api/cells/${read.id}`, { ...form, revision: read.revision })
        : post('/api/cells', { ...form, body_id: body }),
    );
    editing = null;
    void cells.reload();
  }

  async function remove() {
    await del(`/api/cells/${deleting?.id}`);
    deleting = null;
    void cells.reload();
  }
</script>

<div class="line">
  <Button small onclick={() => show('new')}>
    {#snippet icon()}<Plus size={20} />{/snippet}
    {t('cells.add')}
  </Button>
  <FirstBody />
</div>
{#if bodies.length > 1}
  <BodyPicker label={t('cells.body')} empty={t('cells.body.all')} {bodies} bind:value={shownBody} />
{/if}
{#if (cells.value?.cells.length ?? 0) > SHORT}
  <Field label={t('cells.find')} type="search" bind:value={typed} />
{/if}
<Loaded of={cells}>
  {#snippet children(value)}
    {#if value.cells.length}
      <LongList items={found} key={(cell) => cell.id}>
        {#snippet row(cell)}
          <div>
            <b>{cell.name}</b>
            <span class="meta">
              {cell.committee}{#if cell.code}, {cell.code}{/if}. {t('cells.counts', {
                official: cell.official,
                probationary: cell.probationary,
              })}
            </span>
          </div>
          <Button small kind="quiet" href="/quan-tri/chi-bo/{cell.id}">
            {#snippet icon()}<Users size={20} />{/snippet}
            {t('cells.members')}<span class="sr"> {cell.name}</span>
          </Button>
          <Button small kind="quiet" onclick={() => (roles = cell)}>
            {#snippet icon()}<UserCog size={20} />{/snippet}
            {t('cells.roles')}<span class="sr"> {cell.name}</span>
          </Button>
          <Button small kind="quiet" onclick={() => show(cell)}>
            {#snippet icon()}<Pencil size={18} />{/snippet}
            {t('cells.edit')}<span class="sr"> {cell.name}</span>
          </Button>
          {#if !cell.official && !cell.probationary}
            <Button small kind="quiet" onclick={() => (deleting = cell)}>
              {#snippet icon()}<Trash size={18} />{/snippet}
              {t('cell.delete')}<span class="sr"> {cell.name}</span>
            </Button>
          {/if}
        {/snippet}
      </LongList>
    {:else}
      <p class="second">{t('cells.none')}</p>
    {/if}
  {/snippet}
</Loaded>
{#if edit}
  <FormDialog
    title={editing === 'new' ? t('cell.title.new') : t('cell.title.edit')}
    act={t('save')}
    cancel={t('cancel')}
    onact={save}
    onclose={() => (editing = null)}
  >
    <Field label={t('cell.name')} bind:value={edit.form.name} maxlength={120} />
    {#if editing === 'new' && bodies.length > 1}
      <BodyPicker label={t('cells.body')} {bodies} bind:value={body} />
    {/if}
    {#if inRoot}
      <Field label={t('cell.committee')} bind:value={edit.form.committee} maxlength={120} />
    {/if}
    <Field
      label={t('cell.code')}
      hint={t('cell.code.hint')}
      bind:value={edit.form.code}
      maxlength={40}
    />
    <OthersChanges {edit} />
  </FormDialog>
{/if}
{#if deleting}
  <FormDialog
    title={t('cell.delete.sure', { name: deleting.name })}
    act={t('cell.delete')}
    cancel={t('cancel')}
    onact={remove}
    onclose={() => (deleting = null)}
  >
    <p>{t('cell.delete.line')}</p>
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

<style>
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
</style>
