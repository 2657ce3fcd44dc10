/** The types and constants that the pages of the yearly review share. */
import type { ResponseOf } from '$lib/api/routes';

export type ReviewUrl = `/api/cells/${string}/reviews/${number}`;
export type YearReview = ResponseOf<'get', ReviewUrl>;
export type YearSummary = ResponseOf<'get', `${ReviewUrl}/summary`>;
export type MyReview = ResponseOf<'get', `/api/cells/${string}/self-assessment`>;
export type OwnAssessment = NonNullable<MyReview['assessment']>;

export const PARTS = ['strengths', 'shortcomings', 'corrected', 'plans'] as const;
export const LEVELS = ['excellent', 'good', 'fulfilled', 'unfulfilled'] as const;
export const MAX_PART = 6000;
