<!-- The kind of a session; for the cell's committee or a party group, who is of it. -->
<script lang="ts">
  import { get } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import { resource } from '$lib/state/resource.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import { forRecord, t } from '$texts/vi/kinds';
  import { t as years } from '$texts/vi/roster';
  import { named } from '$features/notebook/roster/roster';
  import { isUsual, KINDS, usualAgenda, type Draft } from '$features/session/agenda';

  let {
    cell,
    members,
    draft = $bindable(),
  }: { cell: string; members: Member[]; draft: Draft } = $props();

  const official = $derived(members.filter((one) => one.kind === 'official'));
  const chair = $derived(draft.participants[0] ?? '');

  /** Title and agenda follow the kind as long as nobody has written their own. */
  function choose(kind: Draft['kind'] | '') {
    if (!kind) return;
    draft.title = draft.title.replace(forRecord(draft.kind), forRecord(kind));
    if (isUsual(draft)) draft.lines = usualAgenda(kind);
    draft.kind = kind;
    draft.participants = [];
  }
  const group = (...ids: string[]) => (draft.participants = [...new Set(ids)].filter(Boolean));

  const kept = resource(() => (draft.kind === 'group' ? get(`/api/cells/${cell}/groups`) : null));
  const groups = $derived(kept.value?.groups.filter((one) => one.head_id) ?? []);
  const chosen = $derived(
    groups.find((one) => one.head_id === chair || one.member_ids.includes(chair)),
  );
  function fill(id: string) {
    const one = groups.find((each) => each.id === id);
    if (one) group(one.head_id, ...one.member_ids);
    else group();
  }
</script>

<Select
  label={t('kind')}
  options={KINDS.map((value) => ({ value, label: t(value) }))}
  bind:value={() => draft.kind, choose}
/>
{#if draft.kind !== 'monthly'}<div>
    <p class="meta">{t(draft.kind === 'group' && !chair ? 'round.help' : `${draft.kind}.help`)}</p>
    {#if draft.kind === 'committee'}
      <Checkboxes
        label={t('committee.who')}
        options={named(
          official.filter(
            (one) => !one.roles.some((role) => role === 'secretary' || role === 'deputy'),
          ),
        )}
        bind:chosen={draft.participants}
      />
    {:else if draft.kind === 'group'}
      {#if groups.length}
        <Select
          label={years('groups')}
          options={named(groups)}
          empty={t('group.all')}
          bind:value={() => chosen?.id ?? '', fill}
        />
      {/if}
      {#if chair || !groups.length}
        <Select
          label={t('group.chair')}
          options={named(official)}
          empty={t('choose')}
          bind:value={() => chair, (id) => group(id, ...draft.participants.slice(1))}
        />
      {/if}
      {#if chair}
        <Checkboxes
          label={t('group.who')}
          options={named(members.filter((one) => one.id !== chair))}
          bind:chosen={() => draft.participants.slice(1), (ids) => group(chair, ...ids)}
        />
      {/if}
    {/if}
  </div>{/if}

<style>
  div {
    display: flex;
    flex-direction: column;
    gap: 8px;
    grid-column: 1 / -1;
  }
</style>
