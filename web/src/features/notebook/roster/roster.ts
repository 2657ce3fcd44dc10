/** The types and shared wording of the roster's pages. */
import type { components } from '$lib/api/schema';
import { t } from '$texts/vi/roster';

type S = components['schemas'];
export type Proposal = S['RosterProposal'];
export type PartyGroup = S['PartyGroup'];
export type ApprovingDocument = { issuer: string; number: string; date: string };

const MOST_NAMES = 3;

export const titleOf = ({ kind, name }: Pick<Proposal, 'kind' | 'name'>): string =>
  [t(`kind.${kind}`), name].filter(Boolean).join(': ');

export const waitsFor = ({ deciders }: S['WaitingOffice']): string =>
  deciders.length > MOST_NAMES
    ? t('waiting.many', { n: deciders.length })
    : t('waiting.for', { names: deciders.join(', ') });

export const named = (some: { id: string; name: string }[]) =>
  some.map((one) => ({ value: one.id, label: one.name }));
