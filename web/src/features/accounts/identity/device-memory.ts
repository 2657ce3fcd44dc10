/** Keeps the remembered member up to date with who is signed in on this device. */
import type { Me } from '$lib/api/types';
import { Remembered } from '$lib/state/remembered.svelte';
import { forgetMember, remember } from './remembered';

/** The account whose passkey last worked on this device. */
const unlockedAccount = new Remembered<string | null>('unlocked', null);

/** Set when a link has just signed its holder in, for the first page to say so. */
export const justJoined = new Remembered('joined', false, 'tab');

/** Set when a recovery's link was used here, for a session to mention enrolment. */
export const justRecovered = new Remembered('recovered', false, 'tab');

export function noteUnlock(me: Me): void {
  unlockedAccount.value = me.account_id;
}

/** Whether a passkey has worked on this device: that of `me`, or else anybody's. */
export function hasUnlockedHere(me?: Me): boolean {
  return me ? unlockedAccount.value === me.account_id : unlockedAccount.value !== null;
}

/** Staff who belong to no cell are not remembered: they often share a computer. */
export function rememberSignedIn(me: Me): void {
  if (!hasUnlockedHere(me)) unlockedAccount.forget();
  if (!me.member_id) {
    forgetMember();
    return;
  }
  remember({
    accountId: me.account_id,
    name: me.name,
    phone: me.phone,
    secretaryPhone: me.secretary_phone,
    leads: me.roles.some(({ role }) => role === 'secretary' || role === 'deputy'),
    // Without a password, unlocking stays the only way in even after the rule has changed.
    unlockAlone: hasUnlockedHere(me) && (me.unlock_alone || !me.has_password),
  });
}
