/** The requests of the rules page. Without a body they concern an installation that has only one. */
import { get, post } from '$lib/api/client';
import type { RulingBody } from '$lib/api/types';

export const loadRules = (body: string) =>
  body ? get(`/api/admin/bodies/${body}/rules`) : get('/api/rules');

export const loadVietnameseRules = (body: string) =>
  body ? get(`/api/admin/bodies/${body}/rules?language=vi`) : get('/api/rules?language=vi');

export const enterRuling = (body: string, ruling: RulingBody) =>
  body ? post(`/api/admin/bodies/${body}/rulings`, ruling) : post('/api/admin/rulings', ruling);

export const withdrawRuling = (body: string, id: string, reason: string) =>
  body
    ? post(`/api/admin/bodies/${body}/rulings/${id}/withdraw`, { reason })
    : post(`/api/admin/rulings/${id}/withdraw`, { reason });
