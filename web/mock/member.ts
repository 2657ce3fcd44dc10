/** A fictional member's home page and tasks. Development and tests only. */
import type { MemberHome } from '../src/features/session/current-action.ts';
import type { Task } from '../src/lib/api/types.ts';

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
  missed: [],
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

export const answers = { '/api/me/home': home };
export const taskReports = () => ({ tasks });
