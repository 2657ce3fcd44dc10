/** The form of a member: its values, its choices, and its request body. */
import type { Member, MemberBody } from '$lib/api/types';
import { texts } from '$lib/i18n';
import { isGeneratedNumber } from '$lib/i18n/phone';
import type { Change } from '$lib/state/merge';
import { convene } from '$texts/vi/convene';
import { fieldValue } from '$texts/vi/edit';
import { t as roster } from '$texts/vi/roster';
import { dayInWords } from '$lib/ui/date-input';
import { CIRCUMSTANCES } from './circumstances';

const t = texts(convene);
const STANDINGS = ['exempt', 'suspended', 'detained'] as const;

export const memberForm = (member: Member | null) => ({
  name: member?.name ?? '',
  phone: isGeneratedNumber(member?.phone ?? '') ? '' : (member?.phone ?? ''),
  email: member?.email ?? '',
  kind: member?.kind ?? 'official',
  standing: STANDINGS.filter((one) => member?.[one]),
  temporary: member?.temporary ?? 'none',
  circumstance: member?.circumstance ?? 'none',
  honour: member?.honour ?? '',
  left_at: member?.left_at ?? '',
  left_reason: member?.left_reason ?? 'transferred',
  admitted_on: member?.admitted_on ?? '',
  official_on: member?.official_on ?? '',
  transferred_to: member?.transferred_to ?? '',
});
export type MemberForm = ReturnType<typeof memberForm>;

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
});

export const CHOICES = {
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
  if (field === 'transferred_to') return fieldValue(roster(field), after);
  if (field === 'admitted_on' || field === 'official_on') {
    return fieldValue(roster(field), dayInWords(theirs[field]));
  }
  const value = field === 'left_at' ? dayInWords(theirs.left_at) : after;
  return fieldValue(t(`member.${field}`), value, CHOICES[field as keyof typeof CHOICES]);
}
