/** Fictional tasks, petitions and a score. Development and tests only. */
import type { SessionView } from '../src/lib/api/types.ts';
import type { ScoreLine } from '../src/features/session/types.ts';
import { baseView } from './session.ts';

const task = {
  id: 's0:t1',
  name: 'Lường Thị Sen',
  text: 'Vận động các hộ nạo vét mương',
  due: '2026-11-30',
  given_on: '2026-11-03',
};
const answered = { id: 's0:k1', text: 'Hỗ trợ xi măng làm đường', answer: 'Xã cấp 5 tấn.' };
const line = (key: string, label: string, most: number, points: number, part = 0, whole = 0) =>
  ({ key, group: '', label, most, points, part, whole, forfeited: false }) satisfies ScoreLine;
const lines = [
  line('length', 'Thời lượng so với quy định', 5, 4, 80, 90),
  line('present', 'Tỷ lệ đảng viên dự họp', 5, 4, 17, 20),
  line('preparation.1', 'Chuẩn bị nội dung, dự thảo nghị quyết', 10, 9),
  line('conduct.1', 'Đủ nội dung, đúng trình tự', 50, 44),
  line('tasks', 'Hoàn thành việc đã giao', 30, 15, 1, 2),
];

/** In one room, after the chair's conclusion. */
export function scoringView(): SessionView {
  const view = baseView();
  const reviewed = { ...task, result: '', new_due: null };
  return {
    ...view,
    mode: 'in_room',
    stage: 'concluding',
    current_item: null,
    floor: null,
    queue: [],
    recorder: { ...view.recorder, state: 'off' },
    may: ['give-task', 'claim-score', 'agree-score', 'note', 'correct-note'],
    next: {
      act: { code: 'read_minutes', command: 'read-minutes', body: {}, params: {} },
      blocked: null,
      first: null,
      others: [],
    },
    check: {
      absences: [
        {
          person: 'p04',
          name: 'Sùng A Tủa',
          since: view.now,
          until: null,
          cause: 'disconnected',
          reason: '',
          explained: false,
          choices: ['disconnected', 'permitted', 'unpermitted'],
          missed: ['4'],
        },
      ],
      never_counted: [],
      untracked: [],
      cut_sites: [],
      quorum_lost: [],
      excused_by_outage: [],
      not_yet_due: [],
      outages: [],
      hall_unseen: false,
      without_notes: ['m2'],
      unnoted_turns: [{ item: 'm3', person: 'p04', name: 'Sùng A Tủa' }],
      recorded: null,
    },
    work: {
      ...view.work,
      reviewed: [
        { ...reviewed, outcome: 'done', result: 'Xong 300 m.' },
        { ...reviewed, id: 's0:t2', text: 'Lập danh sách hộ nghèo', outcome: '' },
      ],
      answers: [answered],
      tasks: [{ id: 't1', name: 'Cầm Bá Lợi', text: 'Làm bể nước', due: '2027-03-30', item: 3 }],
      petitions: [{ id: 'k1', name: '', text: 'Sửa cầu treo trước mùa mưa' }],
      sheet: lines,
      score: { lines, total: 76, grade: 'fair', agreed: false },
    },
  };
}
