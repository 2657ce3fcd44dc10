/** The types and constants that the pages of the yearly review share. */
import type { ResponseOf } from '$lib/api/routes';
import type { SessionBody } from '$lib/api/types';

export type ReviewUrl = `/api/cells/${string}/reviews/${number}`;
export type YearReview = ResponseOf<'get', ReviewUrl>;
export type YearSummary = ResponseOf<'get', `${ReviewUrl}/summary`>;
export type MyReview = ResponseOf<'get', `/api/cells/${string}/self-assessment`>;
export type OwnAssessment = NonNullable<MyReview['assessment']>;

export const PARTS = ['strengths', 'shortcomings', 'corrected', 'plans'] as const;
export const LEVELS = ['excellent', 'good', 'fulfilled', 'unfulfilled'] as const;
export const MAX_PART = 6000;

/**
 * How the review session may be held: self-assessments are a personnel matter, and without a room
 * the classification needs secret ballots on devices.
 */
export function reviewModes(rule: (key: string) => string): SessionBody['mode'][] {
  const lists = (key: string, name: string) => rule(key).split(',').includes(name);
  const devices = rule('online.secret_ballot_allowed');
  // Empty until the rules have loaded.
  if (!devices || lists('online.barred_contents', 'personnel')) return ['in_room'];
  if (devices !== 'true' || lists('online.paper_only', 'classify_member')) {
    return ['in_room', 'hybrid'];
  }
  return ['in_room', 'hybrid', 'online'];
}
