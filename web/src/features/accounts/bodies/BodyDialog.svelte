<!-- Adds a body below `parent`, or changes the name, level and code of `body`. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ApiError, get, post, put } from '$lib/api/client';
  import type { ManagedBody } from '$lib/api/types';
  import { Edit } from '$lib/state/edit.svelte';
  import { texts } from '$lib/i18n';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import OthersChanges from '$lib/ui/OthersChanges.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { bodies } from '$texts/vi/bodies';
  import { fieldValue } from '$texts/vi/edit';
  import { decidedToday, LEVELS, levelsBelow } from './changes';
  import DecisionFields from './DecisionFields.svelte';

  interface Props {
    body?: ManagedBody;
    parent?: ManagedBody;
    ondone: () => void;
    onclose: () => void;
  }
  let { body, parent, ondone, onclose }: Props = $props();
  const t = texts(bodies);
  const levels = $derived(parent ? levelsBelow(parent.level) : LEVELS);
  const options = $derived(levels.map((value) => ({ value, label: t(`level.${value}`) })));
  let decided = $state<'yes'[]>([]);
  let decision = $state(decidedToday());
  const edit = untrack(
    () =>
      new Edit(body, {
        formOf: (one) => ({
          name: one?.name ?? '',
          level: one?.level ?? levels[0] ?? 'base',
          code: one?.code ?? '',
        }),
        reload: async () => (await get('/api/admin/bodies')).bodies.find((b) => b.id === body?.id),
        describe: ({ path, after }) =>
          fieldValue(t(path[0] as 'name' | 'level' | 'code'), after, options),
      }),
  );

  async function save() {
    if (decided.length && !decision.day) throw new ApiError('no_day', t('change.no_day'), 400);
    await edit.save(async (form, read) => {
      const sent = { ...form, ...(decided.length ? decision : {}) };
      if (read) await put(`/api/admin/bodies/${read.id}`, { ...sent, revision: read.revision });
      else await post(`/api/admin/bodies/${parent?.id}/bodies`, sent);
    });
    ondone();
  }
</script>

<FormDialog
  title={t(body ? 'edit.title' : 'add.title', { name: (body ?? parent)?.name ?? '' })}
  act={t('save')}
  cancel={t('cancel')}
  onact={save}
  {onclose}
>
  <Field
    label={t('name')}
    placeholder={t('name.example')}
    maxlength={120}
    bind:value={edit.form.name}
  />
  <Select
    label={t('level')}
    {options}
    hint={!body && parent?.level === 'commune' && !parent.parent_id
      ? t('add.communes', { name: parent.name })
      : ''}
    bind:value={edit.form.level}
  />
  <Field label={t('code')} maxlength={40} bind:value={edit.form.code} />
  <Checkboxes
    label=""
    options={[{ value: 'yes', label: t(body ? 'edit.decided' : 'add.decided') }]}
    bind:chosen={decided}
  />
  {#if decided.length}<DecisionFields bind:decision />{/if}
  <OthersChanges {edit} />
</FormDialog>
