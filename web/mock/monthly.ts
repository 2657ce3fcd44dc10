/** A fictional province's month. */
import type { components } from '../src/lib/api/schema.ts';

type S = components['schemas'];
const month = '2026-11';
const name = 'Tỉnh ủy Điện Biên';

const counts = (cells: number, met: number, more = {}): S['MonthCounts'] => ({
  ...{ cells, met, bodies_missing: 0, sessions: met, unreported: 0, unmeasured: 0 },
  ...{ expected: met * 24, attended: met * 22, scored: met, score_sum: met * 88 },
  ...{ sound: met, unchecked: 0, doubtful: 0, bad: 0, disputes: 0, disputes_open: 0 },
  ...{ tasks_due: met * 3, tasks_done: met * 2, petitions: {}, petitions_open: 0 },
  ...more,
});
const before = { ...counts(30, 27, { attended: 560 }), month: '2026-10' };

const row = (id: string, name: string, of: S['MonthCounts'], number = ''): S['BodyRow'] => ({
  ...{ id, name, open: true, counts: of, before: of.cells ? before : null },
  ...{ summary_number: number, summary_unchecked: false, owed_month: number ? '' : month },
  summary_outdated: false,
});

const session: S['CountedSession'] = {
  ...{ session_id: 's1', day: '2026-11-03', progress: 'reported', kind: 'monthly' },
  ...{ expected: 24, attended: 22, score: 88, tasks_due: 3, tasks_done: 2, verdict: 'doubtful' },
  ...{ disputes: 1, disputes_open: 1, petitions: ['roads'], petitions_open: 1 },
};
const cell = { peer_id: 'peer1', body_name: 'Đảng ủy xã Mường Tha', remote: false, withheld: 0 };
const cells: S['ShownCell'][] = [
  { ...cell, cell_id: 'c1', name: 'Chi bộ bản Nà Lúa', progress: 'met', sessions: [session] },
  { ...cell, cell_id: 'c2', name: 'Chi bộ bản Pá Khôm', progress: 'silent', sessions: [] },
].map((one) => ({ ...one, readable: [] }) as S['ShownCell']);

const faults = { sound: 24, doubtful: 1, bad: 1, disputes: 1, disputes_open: 1 };
const province = (): S['BodyMonth'] => ({
  ...{ id: 'tinh', name, month, exists: true, own: true, remote: false, above: [], merged: [] },
  counts: counts(58, 54, { ...faults, sound: 52, bodies_missing: 1, petitions: { roads: 4 } }),
  earlier: [before],
  bodies: [
    row('x1', 'Đảng ủy xã Mường Tha', counts(30, 26, faults), '11-BC/ĐU'),
    row('x2', 'Đảng ủy xã Nà Tấu', counts(0, 0, { bodies_missing: 1 })),
    row('x3', 'Đảng ủy phường Mường Lay', counts(28, 28), '12-BC/ĐU'),
  ],
  cells: [],
  summaries: [
    {
      ...{ id: 'a1', version: 1, number: '11-BC/TU', signer: 'Lò Thị Mai' },
      ...{ signed_at: '2026-12-02T03:00:00Z', delivery: 'kept', received_at: null },
      ...{ waits_because: '', findings: [] },
    },
  ],
  changed_since_signed: false,
});

const base = `/api/officer/bodies/tinh/months/${month}`;
export const answers: Record<string, () => unknown> = {
  '/api/officer/own-bodies': (): S['OwnBodies'] => ({ bodies: [{ id: 'tinh', name }] }),
  '/api/officer/due-summaries': (): S['DueSummaries'] => ({ due: [] }),
  [base]: province,
  [`${base}/earlier`]: (): S['EarlierMonths'] => ({ months: province().earlier }),
  [`${base}/figures/cells`]: (): S['ShownCells'] => ({ cells }),
};
