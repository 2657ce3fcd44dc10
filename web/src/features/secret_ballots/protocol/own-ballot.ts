/** Compares what this device sent with the ballots that the log lists as counted. Pure. */
import type { Receipt } from '$features/session/protocol/receipts';

/**
 * `counted`: this device's ballot is counted. `missing`: it was acknowledged, and none is counted.
 * `other`: another one is counted in its place. `elsewhere`: one is counted, and this device sent
 * none. `none`: nothing was sent and nothing is counted.
 */
export type OwnBallot = 'counted' | 'missing' | 'other' | 'elsewhere' | 'none';

/** Hash of the last encrypted ballot from this device that the server acknowledged. */
export const acknowledged = (receipt: Receipt | undefined): string | undefined =>
  receipt?.ack ? receipt.encrypted?.hash : receipt?.encrypted?.earlier;

export function ownBallot(receipt: Receipt | undefined, counted: string | undefined): OwnBallot {
  const sent = acknowledged(receipt);
  if (!counted) return sent ? 'missing' : 'none';
  // The answer to the last ballot may have been lost.
  if (counted === sent || counted === receipt?.encrypted?.hash) return 'counted';
  return sent ? 'other' : 'elsewhere';
}
