/**
 * The group Ed25519 for the Python verifier. A point is big-endian hex, as Belenios writes it.
 * Nothing here is secret, so that no operation needs constant time.
 */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, hexToBytes } from '@noble/curves/utils.js';

const { Point } = ed25519;
const MOST_KNOWN = 4096;
/** Only the generator and an election's key are multiplied so often. */
const USES_FOR_TABLE = 64;
const known = new Map<string, { point: InstanceType<typeof Point>; uses: number }>();

function read(hex: string) {
  let found = known.get(hex);
  if (!found) {
    if (known.size >= MOST_KNOWN) known.clear();
    found = { point: Point.fromBytes(hexToBytes(hex).reverse()), uses: 0 };
    known.set(hex, found);
  }
  return found;
}

/** Whether this is the canonical form of a point of the prime-order subgroup. */
export function check(hex: string): boolean {
  try {
    return read(hex).point.isTorsionFree();
  } catch {
    return false;
  }
}

/** `terms` are `point:exponent` in hex, with spaces between them: one text crosses cheaply. */
export function product(terms: string): string {
  let sum = Point.ZERO;
  for (const term of terms.split(' ').filter(Boolean)) {
    const [hex, digits] = term.split(':') as [string, string];
    const base = read(hex);
    const exponent = BigInt(`0x${digits}`);
    if (exponent > 1n && ++base.uses === USES_FOR_TABLE) base.point.precompute(8);
    sum = sum.add(base.point.multiplyUnsafe(exponent));
  }
  return bytesToHex(sum.toBytes().reverse());
}
