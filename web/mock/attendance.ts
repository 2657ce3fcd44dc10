/** A fictional attendance chart. The session `tram-nguoi` has 100 members. Development and tests only. */
import type { components } from '../src/lib/api/schema.ts';
import { at, minute } from './clock.ts';
import { viewOf } from './scenes.ts';

type S = components['schemas'];
const span = (from: number, to: number) => ({ start_ms: minute(from), end_ms: minute(to) });
const plain = { reason: '', missed: '', brief: false };
const AWAY: [minutes: number, S['ChartAbsence']][] = [
  [0, { ...plain, ...span(0, 105), cause: 'excused', reason: 'Trực tại đơn vị' }],
  [82, { ...plain, ...span(0, 18), cause: 'late' }],
  [75, { ...plain, ...span(29, 54), cause: 'left', reason: 'Có ca cấp cứu', missed: '3' }],
  [98, { ...plain, ...span(63, 65), cause: 'removed', reason: 'Bấm nhầm người' }],
  [69, { ...plain, ...span(74, 105), cause: 'disconnected', missed: '4' }],
];
const MISSING = [
  [4, 18, 2],
  [18, 29, 1],
  [29, 54, 2],
  [54, 55, 1],
  [60, 63, 1],
  [63, 65, 2],
  [65, 74, 1],
  [74, 105, 2],
] as const;

export function attendance(id: string): S['AttendanceChart'] {
  const base = id === 'tram-nguoi' ? 98 : 20;
  const needed = base / 2 + 1;
  const names = viewOf('cho-khai-mac')
    .people.map(({ name }) => name)
    .reverse();
  const counts = MISSING.map(([from, to, n]) => ({
    ...span(from, to),
    present: base - n,
    base,
    needed,
  }));
  const recorded = [span(0, 40), span(40 + 2 / 3, 55), span(60, 105)];
  const passed = { outcome: 'passed', figures: `${base - 5}/${base}, cần ${needed}` } as const;
  return {
    opened_at: at('19:30:00'),
    length_ms: minute(105),
    minutes: 100,
    roll_ms: minute(4),
    items: [
      { ...span(6, 21), text: '1. Thông tin thời sự' },
      { ...span(21, 33), text: '2. Kết quả tháng 11' },
      { ...span(33, 55), text: '3. Nước sạch' },
      { ...span(60, 88), text: '4. Nghị quyết tháng 12' },
      { ...span(88, 100), text: '5. Giao việc' },
    ],
    pauses: [span(55, 60)],
    counts,
    lowest: counts[0]!,
    without_quorum: [],
    hall_outages: [],
    server_outages: [],
    sound: recorded,
    picture: recorded,
    gaps: [{ ...span(40, 40 + 2 / 3), text: 'Máy ghi khởi động lại' }],
    votes: [
      { ...span(51, 53), ...passed, name: '3', text: 'Ưu tiên kinh phí cho đường ống nước' },
      { ...span(85, 87), ...passed, name: '4', text: 'Nghị quyết tháng 12' },
    ],
    members: Array.from({ length: base + 2 }, (_, n) => ({
      name: names[n % names.length]!,
      standing: n < base ? 'official' : 'probationary',
      attended: n > 0,
      minutes: AWAY[n]?.[0] ?? 100,
      absences: AWAY.slice(n, n + 1).map(([, absence]) => absence),
    })),
  };
}
