/** Detects whether this browser and device support passkeys. */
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

/** Once on each device that has a lock. */
export async function shouldOfferPasskey(): Promise<boolean> {
  if (localStorage.getItem(OFFERED) || !(await hasPlatformAuthenticator())) return false;
  localStorage.setItem(OFFERED, '1');
  return true;
}
