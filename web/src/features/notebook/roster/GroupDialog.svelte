<!-- The dialog that creates, edits or deletes a party group. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { del, get, post, put } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import Button from '$lib/ui/Button.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { fieldValue } from '$texts/vi/edit';
  import { t } from '$texts/vi/roster';
  import { named, type PartyGroup } from './roster';

  interface Props {
    cell: string;
    group: PartyGroup | null;
    /** The name that a new group starts with. */
    suggested: string;
    /** Those who are in no other group. */
    free: Member[];
    onclose: () => void;
    onsaved: () => void;
  }
  let { cell, group, suggested, free, onclose, onsaved }: Props = $props();
  const url = $derived(`/api/cells/${cell}/groups` as const);
  const first = untrack(() => group);
  const edit = new Edit(first, {
    formOf: (stored) => ({
      name: stored?.name ?? suggested,
      head_id: stored?.head_id ?? '',
      member_ids: stored?.member_ids ?? [],
    }),
    reload: async () => (await get(url)).groups.find(({ id }) => id === first?.id),
    describe: ({ path, after }) => {
      const field = path[0] as 'name' | 'head_id' | 'member_ids';
      return fieldValue(t(`group.${field}`), after, field === 'name' ? undefined : named(free));
    },
  });
  let deleting = $state(false);

  async function save() {
    await edit.save(async (form, read) => {
      if (read) await put(`${url}/${read.id}`, { ...form, revision: read.revision });
      else await post(url, form);
    });
    onsaved();
  }

  async function remove() {
    await del(`${url}/${first?.id}`);
    onsaved();
  }
</script>

{#if deleting && first}
  <FormDialog
    title={t('group.delete.sure', { name: first.name })}
    act={t('group.delete')}
    cancel={t('cancel')}
    onact={remove}
    onclose={() => (deleting = false)}
  >
    <p>{t('group.delete.line')}</p>
  </FormDialog>
{:else}
  <FormDialog
    title={first?.name ?? t('group.add')}
    act={t('save')}
    cancel={t('cancel')}
    onact={save}
    {onclose}
  >
    <Field label={t('group.name')} bind:value={edit.form.name} maxlength={80} />
    <Select
      label={t('group.head_id')}
      empty={t('choose')}
      options={named(free.filter((one) => one.kind === 'official'))}
      bind:value={edit.form.head_id}
    />
    <Checkboxes
      label={t('group.member_ids')}
      options={named(free.filter((one) => one.id !== edit.form.head_id))}
      bind:chosen={edit.form.member_ids}
    />
    {#if first}
      <Button small kind="quiet" onclick={() => (deleting = true)}>{t('group.delete')}</Button>
    {/if}
    <OthersChanges {edit} />
  </FormDialog>
{/if}
