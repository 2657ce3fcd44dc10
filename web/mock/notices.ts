/** Members' opinions to the committee. */
import type { components } from '../src/lib/api/schema.ts';

type S = components['schemas'];
const daysAgo = (n: number) => new Date(Date.now() - n * 86_400_000).toISOString();

const atCell = { peer_id: 'peer1', cell_id: 'c1', cell_name: 'Chi bộ bản Nà Lúa' };

export const answers: Record<string, () => unknown> = {
  '/api/officer/opinions': (): S['OpinionTasks'] => ({
    opinions: [
      { id: 'o2', sent_at: daysAgo(2), answered_at: null, ...atCell },
      { id: 'o1', sent_at: daysAgo(30), answered_at: daysAgo(28), ...atCell },
    ],
  }),
};
