/** A fictional cell's history, and the officer's inbox. */
import type { DeskTasks, History } from '../src/lib/api/types.ts';

const name = 'Chi bộ bản Nà Lúa';
const at = '2026-12-03T12:40:00Z';
const session = { session_id: 's1', cell_name: name, title: 'Sinh hoạt thường kỳ' };

export const history = (length: number): History => ({
  name,
  attendance_percent: 85,
  sessions: Array.from({ length }, (_, n) => ({
    ...session,
    opened_at: null,
    month: null,
    session_id: `s${n}`,
    review: 'accepted',
    verdict: null,
    readable: true,
    groups_awaited: null,
    round_groups: null,
    body_name: '',
    peer_id: 'peer1',
    cell_id: 'c1',
    starts_at: new Date(Date.UTC(2026, 12 - length + n, 3, 12)).toISOString(),
    figures: {
      expected: 20,
      partly_present: n % 4 ? 0 : 4,
      attended: n ? 20 - (n % 3) : 15,
      minutes: 95 + ((n * 17) % 40),
      speakers: 5 + (n % 4),
      lead_hours: 30 + n * 9,
      score_claimed: 82 + n,
      score_reckoned: 94 - n,
      tasks_due: 5,
      tasks_done: 3 + (n % 3),
    },
    anomalies: n ? [] : [{ kind: 'attendance', sentence: 'Dự họp 15/20 = 75%, dưới mức 85%.', at }],
  })),
});

export const answers = {
  '/api/officer/periods/2026-12/figures': () => history(0),
  '/api/officer/first-months': () => ({ cells: [], more: false }),
  '/api/officer/recoveries': () => ({ cells: [] }),
  '/api/officer/tasks': (): DeskTasks => ({
    tasks: [{ ...session, kind: 'answered', starts_at: at, meets_at: at, count: 1 }],
  }),
  '/api/officer/exchange': () => ({ root: 'root', referrals: [], received: [], undelivered: [] }),
  '/api/admin/searches': () => ({ lines: [], intact: true }),
  '/api/officer/due-summaries': () => ({ due: [] }),
};
