/** A fictional member's home page, tasks and record. Development and tests only. */
import type { MemberHome } from '../src/features/session/current-action.ts';
import type { MemberRecord, Task } from '../src/lib/api/types.ts';
import { calendar } from './course.ts';

const evening = (day: string) => `${day}T19:30:00+07:00`;
const own: Task = {
  id: 's0:t1',
  cell_id: 'c1',
  member_id: 'm4',
  name: 'Lường Thị Sen',
  text: 'Vận động các hộ nạo vét mương',
  due: '2026-12-20',
  given_on: '2026-11-03',
  voted: true,
  outcome: 'open',
  overdue: false,
  report: { state: 'ongoing', text: 'Đã được 3 hộ.', reported_at: evening('2026-12-01') },
};
const tasks: Task[] = [
  {
    ...own,
    id: 's0:t2',
    name: 'Cầm Bá Lợi',
    text: 'Lập danh sách hộ nghèo',
    due: '2026-11-30',
    voted: false,
    overdue: true,
    report: null,
  },
  own,
];
const title = (month: number) => `Sinh hoạt thường kỳ tháng ${month}/2026`;

const home = (): MemberHome => ({
  tasks: [own],
  signatures: [],
  confirmations: [],
  resolutions: [
    {
      id: 'da-be-mac',
      title: title(11),
      starts_at: evening('2026-11-03'),
      meets_at: evening('2026-11-03'),
    },
  ],
});

const standing: Partial<MemberRecord['standing']> = {
  id: 'm4',
  name: 'Lường Thị Sen',
  cell_name: 'Chi bộ bản Nà Lúa',
  phone: '0900000104',
  email: '',
  kind: 'official',
  offices: [],
  exempt: false,
  suspended: false,
  detained: false,
  temporary: 'none',
  admitted_on: '1984-02-03',
  official_on: '1985-02-03',
  probation_ends: null,
  left_at: null,
  left_reason: 'unknown',
  transferred_to: '',
};

const record = (): MemberRecord => ({
  standing: standing as MemberRecord['standing'],
  history: [{ field: 'membership', title: 'Vào danh sách chi bộ', day: null, previous: null }],
  attendance: [12, 11, 10].map((month) => ({
    title: title(month),
    starts_at: evening(`2026-${month}-03`),
    meets_at: evening(`2026-${month}-03`),
    mark: month === 11 ? 'excused' : 'present',
  })),
  dues: ['12', '11', '10'].map((month) => ({ month: `2026-${month}`, mark: 'paid' })),
  tasks: [own],
  decisions: [
    {
      kind: 'commendation',
      title: 'Huy hiệu 40 năm tuổi Đảng',
      date: '2024-02-03',
      source: 'Văn bản số 15-QĐ/TU của Tỉnh ủy. Đồng chí Lò Văn Chung ghi.',
      entry_id: 'e1',
    },
  ],
  requests: [
    {
      id: 'r1',
      text: 'Ngày vào Đảng của tôi là 02/03/1984.',
      asked_at: evening('2026-12-01'),
      due_on: '2026-12-03',
      due_uncertain: true,
      overdue: false,
      answer: '',
      answered_by: null,
      answered_at: null,
    },
  ],
  readers: [{ name: 'Lò Văn Chung', own: false, times: 2, last_at: evening('2026-12-02') }],
  may_change: false,
});

export const answers = {
  '/api/me/home': home,
  '/api/me/tasks': () => ({ tasks: [own], signatures: [] }),
  '/api/me/record': () => ({ records: [record()] }),
  '/api/members/m4/record': () => ({ ...record(), readers: [], may_change: true }),
  '/api/cells/c1/tasks': () => ({ tasks, orphaned: [], petitions: calendar().petitions }),
};
export const taskReports = () => ({ tasks });
