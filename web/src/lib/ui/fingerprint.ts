/** Keys and hashes as people compare them: capital hex in groups of four, as the server writes it. */
import { groups } from '$lib/i18n/written';
import { fromBase64url, sha256 } from '$lib/api/canonical';

/** An installation's key as people read it to each other: `server/base/keys.py`. */
export async function fingerprint(spki: string): Promise<string> {
  return inGroups((await sha256(fromBase64url(spki))).slice(0, 32));
}

/** The whole of it, such as the id of a device's key. */
export const inGroups = (hex: string) => groups(hex.toUpperCase());

/** The beginning of a hash, enough to tell documents apart. */
export const shortHash = (sha256: string) => inGroups(sha256.slice(0, 12));
