<!-- A member's editable fields: their values, their request body and their inputs. -->
<script lang="ts" module>
  import type { Member, MemberBody } from '$lib/api/types';
  import { texts } from '$lib/i18n';
  import { isGeneratedNumber } from '$lib/i18n/phone';
  import type { Change } from '$lib/state/merge';
  import type { Edit } from '$lib/state/edit.svelte';
  import { self } from '$lib/state/me.svelte';
  import CharacterNotice from '$lib/ui/CharacterNotice.svelte';
  import Checkboxes from '$lib/ui/Checkboxes.svelte';
  import DateField from '$lib/ui/DateField.svelte';
  import Select from '$lib/ui/Select.svelte';
  import Field from '$lib/ui/Field.svelte';
  import { dayInWords, formatDate, localTime } from '$lib/ui/date-input';
  import { convene } from '$texts/vi/convene';
  import { fieldValue } from '$texts/vi/edit';
  import { t as roster } from '$texts/vi/roster';

  const t = texts(convene);
  const STANDINGS = ['exempt', 'suspended', 'detained'] as const;
  /** Why a member cannot come to one place, in the order of 03-HD/TW II.1.1. */
  export const CIRCUMSTANCES = [
    'none',
    'abroad',
    'offices_in_several_provinces',
    'work_far_from_home',
    'student_summer_break',
    'armed_forces_duty',
    'health_duty',
    'forest_ranger_duty',
    'ship_sea_or_island',
    'epidemic',
    'disaster',
    'emergency',
  ] as const satisfies readonly MemberBody['circumstance'][];

  export const memberForm = (member: Member | null) => ({
    name: member?.name ?? '',
    phone: isGeneratedNumber(member?.phone ?? '') ? '' : (member?.phone ?? ''),
    email: member?.email ?? '',
    kind: member?.kind ?? 'official',
    standing: STANDINGS.filter((standing) => member?.[standing]),
    temporary: member?.temporary ?? 'none',
    circumstance: member?.circumstance ?? 'none',
    honour: member?.honour ?? '',
    left_at: member?.left_at ?? '',
    left_reason: member?.left_reason ?? 'transferred',
    admitted_on: member?.admitted_on ?? '',
    official_on: member?.official_on ?? '',
    transferred_to: member?.transferred_to ?? '',
    effective_on: '',
  });
  type MemberForm = ReturnType<typeof memberForm>;

  export const memberBody = ({ standing, ...form }: MemberForm): MemberBody => ({
    ...form,
    name: form.name.trim(),
    phone: form.phone.trim(),
    email: form.email.trim(),
    exempt: standing.includes('exempt'),
    suspended: standing.includes('suspended'),
    detained: standing.includes('detained'),
    honour: form.honour.trim().replace(/\s+/g, ' '),
    left_at: form.left_at || null,
    admitted_on: form.admitted_on || null,
    official_on: form.official_on || null,
    effective_on: form.effective_on || null,
  });

  const CHOICES = {
    kind: (['official', 'probationary'] as const).map((value) => ({
      value,
      label: t(`member.kind.${value}`),
    })),
    standing: STANDINGS.map((value) => ({ value, label: t(`member.${value}`) })),
    temporary: (['none', 'elsewhere', 'here'] as const).map((value) => ({
      value,
      label: t(`member.temporary.${value}`),
    })),
    left_reason: (['transferred', 'died', 'expelled', 'unknown'] as const).map((value) => ({
      value,
      label: t(`member.left.${value}`),
    })),
    circumstance: CIRCUMSTANCES.map((value) => ({ value, label: t(`circumstance.${value}`) })),
  };

  export function describeChange({ path, after }: Change, theirs: MemberForm): string {
    const field = path[0] as keyof MemberForm;
    if (field === 'transferred_to' || field === 'effective_on')
      return fieldValue(roster(field), after);
    if (field === 'admitted_on' || field === 'official_on') {
      return fieldValue(roster(field), dayInWords(theirs[field]));
    }
    const value = field === 'left_at' ? dayInWords(theirs.left_at) : after;
    return fieldValue(t(`member.${field}`), value, CHOICES[field as keyof typeof CHOICES]);
  }
</script>

<script lang="ts">
  interface Props {
    cell: string;
    member: Member | null;
    edit: Edit<Member | null, MemberForm>;
  }
  let { cell, member, edit }: Props = $props();
  const form = $derived(edit.form);
  const leads = $derived(self.has('secretary', cell) || self.has('deputy', cell));
  /** A date that cannot be read would be saved as none. */
  const unreadable = $state({ admitted: false, official: false, left: false, effective: false });
  const leavesLater = $derived(form.left_at > localTime(new Date()));
  const returnsAfter = $derived(form.left_at ? null : member?.left_at);
  const startsPeriod = $derived(
    !member ||
      !!returnsAfter ||
      form.temporary !== member.temporary ||
      (form.kind !== member.kind && !(form.kind === 'official' && form.official_on)) ||
      STANDINGS.some((standing) => form.standing.includes(standing) !== member[standing]),
  );
  $effect(() => {
    if (!startsPeriod) [form.effective_on, unreadable.effective] = ['', false];
  });

  export const hasUnreadableDate = () =>
    unreadable.effective ||
    unreadable.admitted ||
    unreadable.left ||
    (unreadable.official && form.kind === 'official');
</script>

<div class="grid">
  <Field label={t('member.name')} bind:value={form.name} autocomplete="off" required />
  <CharacterNotice text={form.name} />
  <Field
    label={t('member.phone')}
    hint={isGeneratedNumber(member?.phone ?? '')
      ? t('member.phone.made', { number: member?.phone ?? '' })
      : t('member.phone.hint')}
    type="tel"
    bind:value={form.phone}
    autocomplete="off"
  />
  <Field
    label={t('member.email')}
    hint={t('member.email.hint')}
    type="email"
    bind:value={form.email}
    autocomplete="off"
  />
  <Select label={t('member.kind')} bind:value={form.kind} options={CHOICES.kind} />
  {#if leads}
    <DateField
      label={roster('admitted_on')}
      bind:value={form.admitted_on}
      bind:unreadable={unreadable.admitted}
    />
    {#if form.kind === 'official'}
      <DateField
        label={roster('official_on')}
        bind:value={form.official_on}
        bind:unreadable={unreadable.official}
      />
    {/if}
  {/if}
  <Select
    label={t('member.circumstance')}
    bind:value={form.circumstance}
    options={CHOICES.circumstance}
  />
  <!-- Two lines: a decoration's name is longer than a phone is wide. -->
  <Field
    label={t('member.honour')}
    rows={2}
    bind:value={form.honour}
    placeholder={t('member.honour.hint')}
  />
  <DateField
    label={t('member.left_at')}
    hint={form.left_at ? dayInWords(form.left_at) : t('member.left_at.hint')}
    bind:value={form.left_at}
    bind:unreadable={unreadable.left}
    error={leavesLater ? t('member.left_at.later') : ''}
  />
  {#if form.left_at}
    <Select
      label={t('member.left_reason')}
      options={CHOICES.left_reason}
      bind:value={form.left_reason}
    />
    {#if leads && form.left_reason === 'transferred'}
      <Field
        label={roster('transferred_to')}
        hint={roster('transferred_to.hint')}
        bind:value={form.transferred_to}
        maxlength={160}
      />
    {/if}
  {/if}
  <Select label={t('member.temporary')} bind:value={form.temporary} options={CHOICES.temporary} />
  <Checkboxes label={t('member.standing')} options={CHOICES.standing} bind:chosen={form.standing} />
  {#if startsPeriod}
    {const key = $derived(member ? 'effective_on' : 'joined_on')}
    <DateField
      label={roster(key)}
      hint={returnsAfter
        ? roster('effective_on.undo', { day: formatDate(returnsAfter) })
        : roster(`${key}.hint`)}
      bind:value={form.effective_on}
      bind:unreadable={unreadable.effective}
    />
  {/if}
</div>

<style>
  .grid {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 300px), 1fr));
    align-items: start;
    gap: 16px;
  }
</style>
