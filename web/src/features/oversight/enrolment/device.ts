/**
 * The device that a member enrolled at the upper committee: a key that never leaves this browser,
 * and a passkey where the phone has a lock. The key needs no press. The passkey works in the
 * phone's other browsers, and after Safari has deleted an unused site's storage.
 */
import { post } from '$lib/api/client';
import type { components } from '$lib/api/schema';
import { signWithPasskey } from '$lib/browser/passkey';
import { supportsPasskeys } from '$lib/browser/passkey-support';
import { canonicalBytes, type Json } from '$lib/api/canonical';
import { makeKey, saveKey, sign, storedKey, type DeviceKey } from '$features/session/protocol/keys';
import { requestPersistence } from '$features/session/protocol/persistence';
import * as storage from '$features/session/protocol/storage';

type DeviceProof = components['schemas']['DeviceProof'];

/** `silent`: it proves without a press. Otherwise call `prove` in a press, for Safari's sake. */
export type Device = { memberId: string } & (
  { silent: true; key: DeviceKey } | { silent: false; passkeys: readonly string[] }
);

const PLACE = ['committee', 'witness'] as const;
const MEMBERS = 'enrolled-members';

/** One for all members who enrol this browser, so that the officer sees that they share it. */
export async function browserKey(): Promise<DeviceKey> {
  const kept = await storedKey(...PLACE);
  if (kept) return kept;
  const key = await makeKey(...PLACE);
  await saveKey(key);
  return key;
}

/** The ids of the members who enrolled this browser. */
export const enrolledMembers = async (): Promise<string[]> =>
  (await storage.read<string[]>('pins', MEMBERS).catch(() => undefined)) ?? [];

export async function rememberEnrolment(memberId: string): Promise<void> {
  const others = (await enrolledMembers()).filter((one) => one !== memberId);
  await storage.write('pins', MEMBERS, [...others, memberId]);
  void requestPersistence();
}

/** `passkeys` are the member's, as the server lists them. */
export async function enrolledDevice(
  memberId: string,
  passkeys: readonly string[] = [],
): Promise<Device | null> {
  const key = (await enrolledMembers()).includes(memberId) && (await storedKey(...PLACE));
  if (key) return { memberId, silent: true, key };
  return passkeys.length && supportsPasskeys() ? { memberId, silent: false, passkeys } : null;
}

export async function prove(
  device: Device,
  purpose: string,
  statement: Json,
): Promise<DeviceProof> {
  const signed = { purpose: `witness/${purpose}`, member: device.memberId, statement };
  if (device.silent) return { signature: await sign(device.key, signed) };
  const challenge = await crypto.subtle.digest('SHA-256', canonicalBytes(signed));
  return { signature: '', credential: await signWithPasskey(challenge, device.passkeys) };
}

export type OwnEnrolment = components['schemas']['OwnEnrolment'];

/** What the committee says of each enrolment of this browser, the latest first. */
export async function ownEnrolments(): Promise<OwnEnrolment[]> {
  const key = await storedKey(...PLACE);
  if (!key) return [];
  const { signature = '' } = await prove(
    { memberId: '', silent: true, key },
    'enrolments',
    key.spki,
  );
  const { members } = await post('/api/enrolment/own', { spki: key.spki, signature });
  return members;
}
