<!-- Gives somebody a role in a body. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { ApiError, post } from '$lib/api/client';
  import type { ManagedBodies, StaffAdded, StaffRole } from '$lib/api/types';
  import BodyPicker from './BodyPicker.svelte';
  import { existing } from './tree';
  import { texts } from '$lib/i18n';
  import { self } from '$lib/state/me.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { staff } from '$texts/vi/staff';
  import StepUp from '../identity/StepUp.svelte';

  interface Props {
    tree: ManagedBodies;
    /** The body that the list shows, if it shows one. */
    body: string;
    /** The role to give, if the caller has already chosen it. */
    role?: StaffRole;
    ondone: (added: StaffAdded) => void;
    onclose: () => void;
  }
  let { tree, body, role, ondone, onclose }: Props = $props();
  const t = texts(staff);
  const action = new Action({ stepUp: true });
  const several = $derived(existing(tree.bodies).length > 1);
  const offered: Record<StaffRole, boolean> = {
    officer: self.installation?.kind === 'committee',
    body_administrator: !!self.me?.has_bodies,
    administrator: self.has('administrator'),
  };
  const roles = (Object.keys(offered) as StaffRole[]).filter((one) => offered[one]);
  const form = $state({ role: untrack(() => role) ?? roles[0] ?? 'officer', name: '', phone: '' });
  let chosen = $state(untrack(() => body || (several ? '' : (tree.bodies[0]?.id ?? ''))));

  async function save() {
    const id = form.role === 'administrator' ? tree.root : chosen;
    if (!id) throw new ApiError('missing', t('body.missing'), 400);
    ondone(await post(`/api/admin/bodies/${id}/staff`, form));
  }
</script>

<FormDialog
  wide
  title={role ? t(`role.${role}`) : t('add')}
  act={t('save')}
  cancel={t('cancel')}
  {action}
  onact={save}
  {onclose}
>
  <Field label={t('name')} autocomplete="off" bind:value={form.name} />
  <Field
    label={t('phone')}
    hint={t('phone.hint')}
    type="tel"
    autocomplete="off"
    bind:value={form.phone}
  />
  {#if !role}<Select
      label={t('role')}
      hint={t(`help.${form.role}`)}
      options={roles.map((value) => ({ value, label: t(`role.${value}`) }))}
      bind:value={form.role}
    />{/if}
  {#if several && form.role !== 'administrator'}
    <BodyPicker label={t('body')} bodies={tree.bodies} bind:value={chosen} />
  {/if}
</FormDialog>
<StepUp {action} />
