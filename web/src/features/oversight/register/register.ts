/** The types and shared wording of the register's pages. */
import type { components } from '$lib/api/schema';
import { texts } from '$lib/i18n';
import { clock, day } from '$lib/i18n/format';
import { register } from '$texts/vi/register';

type S = components['schemas'];
export type CellRegister = S['CellRegister'];
export type RegisterMember = S['RegisterMember'];
export type RegisterLine = S['RegisterLine'];
export type RegisterOffices = S['RegisterOffices'];
export type RegisterPermit = S['RegisterPermit'];

export const t = texts(register);

export const when = (at: string): string => t('when', { time: clock(at), day: day(at) });

/** What sets a member apart from an official member who attends. */
export function standingOf({ standing }: RegisterMember): string {
  const marks = (['exempt', 'suspended', 'prosecuted'] as const).filter((key) => standing[key]);
  const { official, temporary = 'none' } = standing;
  return [
    ...(official ? [] : [t('probationary')]),
    ...marks.map((key) => t(key)),
    ...(temporary === 'none' ? [] : [t(temporary)]),
  ].join(', ');
}
