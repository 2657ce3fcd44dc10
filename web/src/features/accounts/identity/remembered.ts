/** What this device remembers of the member who last signed in on it. */
import { Remembered } from '$lib/state/remembered.svelte';

export interface RememberedMember {
  accountId: string;
  name: string;
  /** The number that they sign in with. */
  phone: string;
  secretaryPhone: string | null;
  /** They are a secretary or deputy, whose code an administrator takes. */
  leads?: boolean;
  /** When they last signed in, unlocking this device sufficed without a password. */
  unlockAlone: boolean;
}

const stored = new Remembered<RememberedMember | null>('member', null);

export function remembered(): RememberedMember | null {
  return stored.value;
}

export function remember(member: RememberedMember): void {
  stored.value = member;
}

export function forgetMember(): void {
  stored.forget();
}
