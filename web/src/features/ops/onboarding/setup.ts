/** Which steps of a new installation are done, and who has yet to sign in. */
import { get } from '$lib/api/client';
import type { FirstStepsState, StaffPerson, StaffRole } from '$lib/api/types';
import { self } from '$lib/state/me.svelte';

export type SetupStep =
  'codes' | 'list' | 'pair' | 'name' | 'leaders' | 'officer' | 'backup' | 'administrator';

export interface Setup extends FirstStepsState {
  kind: 'cell' | 'committee';
  staff: StaffPerson[];
}

export const STEPS: Record<Setup['kind'], SetupStep[]> = {
  cell: ['codes', 'list', 'pair', 'name', 'leaders', 'backup', 'administrator'],
  committee: ['codes', 'name', 'pair', 'officer', 'backup', 'administrator'],
};

export const holders = ({ staff }: Setup, role: StaffRole): StaffPerson[] =>
  staff.filter((person) => person.roles.some((held) => held.role === role));

export function isDone(setup: Setup, step: SetupStep): boolean {
  const active = (role: StaffRole) => holders(setup, role).filter((one) => one.state === 'active');
  switch (step) {
    case 'codes':
      return setup.has_recovery_codes;
    case 'list':
      return setup.has_members;
    case 'pair':
      return setup.is_paired;
    case 'name':
      return setup.has_committee_name;
    case 'leaders':
      return setup.leaders.length > 0 && setup.leaders.every(({ stage }) => stage === 'in');
    case 'officer':
      return active('officer').length > 0;
    case 'backup':
      return setup.has_backup;
    case 'administrator':
      return active('administrator').length > 1;
  }
}

/** `unfinished` is null once every step is done, or the installation is in use. */
export async function loadSetup(): Promise<{ unfinished: Setup | null }> {
  const { state } = await get('/api/admin/first-steps');
  if (!state) return { unfinished: null };
  const { people } = await get('/api/admin/staff');
  const kind = self.installation?.kind === 'committee' ? 'committee' : 'cell';
  const setup: Setup = { ...state, kind, staff: people };
  const isFinished = STEPS[kind].every((step) => isDone(setup, step));
  return { unfinished: isFinished ? null : setup };
}
