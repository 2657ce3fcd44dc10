/** The cell's newest rehearsal. */
import { get } from '$lib/api/client';
import type { ResponseOf } from '$lib/api/routes';
import { cell } from '$lib/state/cell.svelte';

type Latest = ResponseOf<'get', `/api/cells/${string}/rehearsal`>;
export type Rehearsal = NonNullable<Latest['rehearsal']>;

export const REFRESH_MS = 4000;
export const loadLatest = () => (cell.id ? get(`/api/cells/${cell.id}/rehearsal`) : null);
export const wayIn = ({ id, i_chair }: Rehearsal) => `/phien/${id}/${i_chair ? 'chu-tri' : 'vao'}`;
