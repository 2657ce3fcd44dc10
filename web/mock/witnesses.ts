/** A fictional member's statement, and the officer's list of who has answered. */
import type { MemberStatement, Witness, Witnesses } from '../src/lib/api/types.ts';

const at = '2026-12-03T14:30:00.000Z';
const vote = (time: string): MemberStatement['votes'][number] => ({
  at: `2026-12-03T${time}:00.000Z`,
  title: '',
  own: 'voted',
  outcome: 'passed',
  in_favour: null,
  base: null,
  adopted: null,
  rejected: null,
  missed: null,
  count: null,
  people: null,
  by_telephone: null,
});

const statement = (name: string): MemberStatement => ({
  session_id: 's1',
  cell_name: 'Chi bộ bản Nà Lúa',
  name,
  opened_at: '2026-12-03T12:30:00.000Z',
  ended_at: '2026-12-03T14:05:00.000Z',
  completed: true,
  part: 'attended',
  place: 'remote',
  by_telephone: null,
  came_at: '2026-12-03T12:30:00.000Z',
  left_at: '2026-12-03T14:05:00.000Z',
  recovered_at: null,
  record: null,
  votes: [vote('13:24'), { ...vote('13:39'), own: 'secret' }],
});

const member = (name: string, more: Partial<Witness> = {}): Witness => ({
  id: name,
  statement: statement(name),
  answer: null,
  way: null,
  device_doubted: false,
  sender_doubted: false,
  not_counted: null,
  reach: 'sent',
  problem: '',
  sampled: false,
  to_call: false,
  is_call_required: false,
  phone: '',
  phone_verified: false,
  disputes: [],
  demo_link: '',
  ...more,
});

export const witnesses = (): Witnesses => ({
  cell_id: 'na-lua',
  asked_at: '2026-12-01T14:30:00.000Z', // long enough ago for a reminder
  obstacles: [],
  members: [
    member('Lò Văn Chung', { answer: 'confirmed', way: 'device' }),
    member('Hà Thị Mến', { answer: 'confirmed', way: 'cell_contact', phone: '0900000102' }),
    member('Vi Thị Duyên', { phone: '0900000103', phone_verified: true }),
    member('Sùng A Tủa', { reach: 'none', sampled: true, to_call: true }),
  ],
  open_disputes: 0,
  to_remind: 1,
  no_reminder: '',
  read_only: false,
});

export const linkedStatement = () => ({
  committee: 'Đảng ủy xã Mường Tha',
  challenge: '',
  id: 'c1',
  statement: statement('Lường Thị Sen'),
  member_id: null,
  passkeys: [],
});

export function disputedWitnesses(): Witnesses {
  const dispute = {
    id: 'd1',
    way: 'device',
    sender_doubted: false,
    about: 'attendance',
    words: 'Tôi không dự buổi này.',
    entered_by: '',
    at,
    released_at: null,
    outcome: '',
    outcome_note: '',
    settled_by: '',
  } as const;
  const who = member('Lường Thị Sen', { answer: 'disputed', way: 'device', disputes: [dispute] });
  return { ...witnesses(), members: [...witnesses().members, who], open_disputes: 1 };
}
