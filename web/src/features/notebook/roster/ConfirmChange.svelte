<!-- Enters the approving document of one proposed change, and so changes the roster. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Action } from '$lib/state/action.svelte';
  import { post } from '$lib/api/client';
  import type { Member } from '$lib/api/types';
  import DateField from '$lib/ui/DateField.svelte';
  import Field from '$lib/ui/Field.svelte';
  import FormDialog from '$lib/ui/FormDialog.svelte';
  import Select from '$lib/ui/Select.svelte';
  import { t } from '$texts/vi/roster';
  import { memberBody, memberForm } from '$features/accounts/people/MemberFields.svelte';
  import MemberEffects from '$features/accounts/people/MemberEffects.svelte';
  import StepUp from '$features/accounts/identity/StepUp.svelte';
  import DocumentFields from './DocumentFields.svelte';
  import { named, titleOf, type Proposal } from './roster';

  interface Props {
    cell: string;
    proposal: Proposal;
    members: Member[];
    issuer: string;
    onclose: () => void;
    ondone: () => void;
  }
  let { cell, proposal, members, issuer, onclose, ondone }: Props = $props();
  const action = new Action({ stepUp: true });
  // The dialog lives for one proposal.
  const { id, kind, member_id } = untrack(() => proposal);
  const office = kind === 'secretary' || kind === 'deputy' || kind === 'removal';
  const dayLabel = t(kind === 'admission' || kind === 'official' ? `on.${kind}` : 'on.left');

  let document = $state({ issuer: untrack(() => issuer), number: '', date: '' });
  let memberId = $state(member_id ?? '');
  let person = $state({ name: '', phone: '' });
  let effects = $state<MemberEffects>();
  const member = $derived(members.find((one) => one.id === memberId) ?? null);
  let on = $derived((kind === 'official' && member?.probation_ends) || '');
  const probationary = $derived(members.filter((one) => one.kind !== 'official' && !one.left_at));

  /** The member as the change will leave them, for the warning about convened sessions. */
  const after = $derived.by(() => {
    const form = memberForm(member);
    if (kind === 'admission') return memberBody({ ...form, ...person, kind: 'probationary' });
    if (kind === 'official') return memberBody({ ...form, kind: 'official' });
    return memberBody({ ...form, left_at: on, left_reason: 'expelled' });
  });

  async function confirm() {
    if (!document.date) return void (action.error = t('missing.date'));
    if (!office && !on) {
      return void (action.error = t('missing.day', { what: dayLabel.toLowerCase() }));
    }
    if (effects && !(await effects.accepted())) return;
    const body = { ...document, ...person, on: on || null, member_id: memberId || null };
    await post(`/api/cells/${cell}/roster-changes/${id}/confirm`, body);
    await effects?.amend();
    ondone();
  }
</script>

<FormDialog
  title={titleOf(proposal)}
  act={t('confirm')}
  cancel={t('cancel')}
  {action}
  wide
  onact={confirm}
  {onclose}
>
  <p>
    {proposal.replaces.length
      ? t('replaces', { names: proposal.replaces.join(', ') })
      : proposal.text}
  </p>
  <div class="fields">
    {#if kind === 'admission'}
      <Field label={t('name')} bind:value={person.name} autocomplete="off" />
      <Field
        label={t('phone')}
        hint={t('phone.hint')}
        type="tel"
        bind:value={person.phone}
        autocomplete="off"
      />
    {:else if kind === 'official'}
      <Select
        label={t('who')}
        options={named(probationary)}
        empty={t('choose')}
        bind:value={memberId}
      />
    {/if}
    <DocumentFields bind:value={document} />
    {#if !office}<DateField label={dayLabel} bind:value={on} />{/if}
  </div>
  {#if office}
    <p class="second">{t('second')}</p>
  {:else}
    <MemberEffects
      bind:this={effects}
      {cell}
      memberId={memberId || null}
      change={{ member: after }}
      proposed
    />
  {/if}
</FormDialog>
<StepUp {action} />

<style>
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
    align-items: end;
    gap: 16px;
  }
</style>
