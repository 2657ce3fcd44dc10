<!-- Why members cannot meet in one place, for the whole cell in one form. -->
<script lang="ts">
  import { get, put } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { resource } from '$lib/state/resource.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Loaded from '$lib/ui/Loaded.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { convene } from '$texts/vi/convene';
  import { firstSteps } from '$texts/vi/first-steps';
  import {
    CIRCUMSTANCES,
    memberBody,
    memberForm,
  } from '$features/accounts/people/MemberFields.svelte';

  let { cell, onclose }: { cell: string; onclose: () => void } = $props();
  const t = texts(firstSteps);
  const options = CIRCUMSTANCES.map((value) => ({
    value,
    label: texts(convene)(`circumstance.${value}`),
  }));
  const roster = resource(() => get(`/api/cells/${cell}/members`));
  const chosen = $state<Record<string, Member['circumstance']>>({});

  /** Reads the roster again, so that somebody else's change of another field is kept. */
  async function save() {
    const { members } = await get(`/api/cells/${cell}/members`);
    for (const member of members) {
      const circumstance = chosen[member.id];
      if (!circumstance || circumstance === member.circumstance) continue;
      const body = memberBody({ ...memberForm(member), circumstance });
      await put(`/api/members/${member.id}`, { ...body, revision: member.revision });
    }
    onclose();
  }
</script>

<FormDialog
  wide
  title={t('reasons')}
  act={t('reasons.save')}
  cancel={t('reasons.cancel')}
  onact={save}
  {onclose}
>
  <Loaded of={roster}>
    {#snippet children({ members })}
      {#each members.filter((member) => !member.left_at) as member (member.id)}
        <Select
          label={member.name}
          {options}
          bind:value={
            () => chosen[member.id] ?? member.circumstance,
            (value) => (chosen[member.id] = value || 'none')
          }
        />
      {/each}
    {/snippet}
  </Loaded>
</FormDialog>
