/** Detects whether this browser and device support passkeys. */
import type { Me } from '$lib/api/types';
import { inApp } from './in-app';

/** Browsers inside other apps cannot, and no passkey belongs to an address made of numbers. */
export const supportsPasskeys = () =>
  'PublicKeyCredential' in globalThis &&
  !inApp(navigator.userAgent) &&
  !/^[\d.]+$|:/.test(location.hostname);

/** Whether this very device has a lock: a finger, a face or a code. */
export async function hasPlatformAuthenticator(): Promise<boolean> {
  try {
    return (
      supportsPasskeys() &&
      (await PublicKeyCredential.isUserVerifyingPlatformAuthenticatorAvailable())
    );
  } catch {
    return false;
  }
}

const OFFERED = 'lock-offered';

/** Once on each device that has a lock, to whoever does not use it yet. */
export async function shouldOfferPasskey(me: Me): Promise<boolean> {
  if (me.factors.some((one) => one.kind === 'passkey')) return false;
  if (localStorage.getItem(OFFERED) || !(await hasPlatformAuthenticator())) return false;
  localStorage.setItem(OFFERED, '1');
  return true;
}
