<!-- Assigns officers to cells, and lists requests for access beyond that. -->
<script lang="ts">
  import { Action } from '$lib/state/action.svelte';
  import { get, put } from '$lib/api/client';
  import type { CellFollowed } from '$lib/api/types';
  import BodyPicker from '../bodies/BodyPicker.svelte';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import Button from '$lib/ui/Button.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Rows from '$lib/ui/Rows.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { access } from '$texts/vi/access';
  import { admin } from '$texts/vi/admin';
  import { fieldValue } from '$texts/vi/edit';
  import StepUp from '../identity/StepUp.svelte';
  import GrantList from './GrantList.svelte';
  import AwaitsApproval from './AwaitsApproval.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';

  const t = texts(access);
  const common = texts(admin);
  const followers = resource(() => get('/api/admin/followers'));
  const grants = resource(() => get('/api/admin/grants'));
  const action = new Action({ stepUp: true });
  let changing = $state.raw<CellFollowed | null>(null);
  const options = $derived(
    (followers.value?.officers ?? [])
      .filter((one) => !changing?.body_id || one.body_ids?.includes(changing.body_id))
      .map((one) => ({ value: one.account_id, label: one.name })),
  );
  const bodies = $derived.by(() => {
    const names = new Map(followers.value?.cells.map((one) => [one.body_id, one.body_name]));
    return Array.from(names, ([id = '', name = '']) => ({ id, name })).sort((a, b) =>
      a.name.localeCompare(b.name, 'vi'),
    );
  });
  let chosen = $state('');
  const body = $derived(chosen || (bodies[0]?.id ?? ''));
  const edit = $derived(
    changing &&
      new Edit(changing, {
        formOf: ({ officers }) => ({
          officers: officers.filter((one) => one.officer).map((one) => one.account_id),
        }),
        async reload() {
          followers.value = await get('/api/admin/followers');
          return followers.value.cells.find(
            (one) => one.peer_id === changing?.peer_id && one.cell_id === changing.cell_id,
          );
        },
        describe: ({ after }) => fieldValue(t('follow.officers'), after, options),
        // Two removals could add up to none, which opens the cell to every officer.
        whole: ['officers'],
      }),
  );

  const words = (cell: CellFollowed) =>
    cell.officers
      .map(({ name, officer }) => (officer ? name : t('follow.gone', { name })))
      .join(', ') || t('follow.everybody');

  function change(cell: CellFollowed) {
    action.error = '';
    changing = cell;
  }

  async function save() {
    await edit?.save(async (form, { peer_id, cell_id, revision }) => {
      followers.value = await put('/api/admin/followers', { peer_id, cell_id, revision, ...form });
    });
    changing = null;
  }
</script>

<Loaded of={followers}>
  {#snippet children(value)}
    <p class="second">{t('follow.help')}</p>
    {#if value.awaits_approval}<AwaitsApproval />{/if}
    {#if !value.cells.length}
      <p>{t('follow.none')}</p>
    {:else}
      {#if bodies.length > 1}
        <BodyPicker
          label={t('follow.body')}
          {bodies}
          bind:value={() => body, (to) => (chosen = to)}
        />
      {/if}
      <Rows>
        {#each value.cells.filter((one) => (one.body_id ?? '') === body) as cell (cell.peer_id + cell.cell_id)}
          <li>
            <div>
              <b>{cell.name}</b>
              <span class="meta">{words(cell)}</span>
            </div>
            <Button small kind="quiet" onclick={() => change(cell)}>
              {t('follow.change')}<span class="sr">{cell.name}</span>
            </Button>
          </li>
        {/each}
      </Rows>
    {/if}
    {#if changing && edit && !action.awaitingStepUp}
      <FormDialog
        title={t('follow.title', { name: changing.name })}
        act={common('save')}
        cancel={common('cancel')}
        {action}
        onact={save}
        onclose={() => (changing = null)}
      >
        {#if options.length}
          <Checkboxes label={t('follow.officers')} {options} bind:chosen={edit.form.officers} />
        {:else}
          <p>{t('follow.no_officers')}</p>
        {/if}
        <OthersChanges {edit} />
      </FormDialog>
    {/if}
  {/snippet}
</Loaded>
<h3>{t('grant.title')}</h3>
<Loaded of={grants}>
  {#snippet children(value)}
    {#if value.grants.length}
      <GrantList grants={value} ondecided={grants.reload} />
    {:else}
      <p class="second">{t('grant.none')}</p>
    {/if}
  {/snippet}
</Loaded>
<StepUp {action} />
