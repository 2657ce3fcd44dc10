/** The group Ed25519, and how Belenios writes its points, scalars and hashes. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesToHex, bytesToNumberBE, hexToBytes } from '@noble/curves/utils.js';
import { sha256 } from '@noble/hashes/sha2.js';

export type Point = typeof ed25519.Point.BASE;
/** Returns so many random bytes. */
export type Random = (length: number) => Uint8Array;

export const GROUP = 'Ed25519';
export const G: Point = ed25519.Point.BASE;
export const IDENTITY: Point = ed25519.Point.ZERO;
const Q = ed25519.Point.Fn.ORDER;

/** Something received is not what the protocol demands. The message never holds a value. */
export class Invalid extends Error {}

export function demand(holds: unknown, what: string): asserts holds {
  if (!holds) throw new Invalid(what);
}

export const modQ = (value: bigint): bigint => ((value % Q) + Q) % Q;

/** From 512 bits, so that the remainder has no bias worth the name. */
export const randomScalar = (random: Random): bigint => modQ(bytesToNumberBE(random(64)));

/** For a secret exponent. noble refuses to multiply by zero. */
export function power(base: Point, exponent: bigint): Point {
  const reduced = modQ(exponent);
  return reduced && !base.is0() ? base.multiply(reduced) : IDENTITY;
}

/** Faster, in a time that depends on the exponent. */
export const publicPower = (base: Point, exponent: bigint): Point =>
  base.multiplyUnsafe(modQ(exponent));

export const product = (points: readonly Point[]): Point =>
  points.reduce((all, one) => all.add(one), IDENTITY);

/** Big-endian hex: the bytes of RFC 8032, reversed. */
export const writePoint = (point: Point): string => bytesToHex(point.toBytes().reverse());

/** A point of the curve, which may lie outside the group. */
export function readCurvePoint(text: string): Point {
  demand(typeof text === 'string' && /^[0-9a-f]{64}$/.test(text), 'point');
  try {
    return ed25519.Point.fromBytes(hexToBytes(text).reverse());
  } catch {
    throw new Invalid('point');
  }
}

export function readPoint(text: string): Point {
  const point = readCurvePoint(text);
  demand(point.isTorsionFree(), 'point');
  return point;
}

export function readScalar(text: string): bigint {
  demand(typeof text === 'string' && /^(0|[1-9]\d{0,76})$/.test(text), 'scalar');
  demand(BigInt(text) < Q, 'scalar');
  return BigInt(text);
}

export const digest = (text: string) => sha256(new TextEncoder().encode(text));

export const hashToScalar = (text: string): bigint => modQ(bytesToNumberBE(digest(text)));

/** Unpadded base64 of the SHA-256: the hash of an election or a ballot inside Belenios. */
export const fingerprint = (text: string): string =>
  btoa(String.fromCharCode(...digest(text))).replace(/=+$/, '');

const BASE58 = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz';

export const base58 = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => BASE58[byte % 58]).join('');

/** 22 uniform base58 characters: a trustee's seed or a voter's credential. */
export function randomToken(random: Random): string {
  let token = '';
  while (token.length < 22) token += base58(random(32).filter((byte) => byte < 4 * 58));
  return token.slice(0, 22);
}
