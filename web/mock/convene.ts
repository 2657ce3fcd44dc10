/** Fictional cell as its leaders prepare a session, for looking at the screens without a server. Development and tests only. */
import type { Cell, Member, SessionDetail, Sessions } from '../src/lib/api/types.ts';
import { at } from './clock.ts';
import { viewOf } from './scenes.ts';

const { items, people } = viewOf('cho-khai-mac');

export const cells: Cell[] = [
  {
    id: 'c1',
    name: 'Chi bộ bản Nà Lúa',
    committee: 'Đảng ủy xã Mường Tha',
    code: '14.001.002.003.004',
    official: 20,
    revision: '1',
    probationary: 2,
    body_id: '',
    issuer: 'Đảng ủy xã Mường Tha',
  },
];

/** Partial, so that a new field of a member needs no fictional value. */
export function members(): Member[] {
  return people.map((person, index): Partial<Member> => ({
    id: `tv${index + 1}`,
    cell_id: 'c1',
    account_id: `tk${index + 1}`,
    name: person.name,
    phone: `09120000${String(index + 1).padStart(2, '0')}`,
    email: index % 3 ? '' : `thanh.vien${index + 1}@example.vn`,
    kind: person.official ? 'official' : 'probationary',
    exempt: index === 17,
    suspended: false,
    detained: false,
    temporary: 'none',
    circumstance: index % 3 === 0 ? 'none' : index % 3 === 1 ? 'work_far_from_home' : 'health_duty',
    honour: person.honour,
    left_at: null,
    left_reason: 'transferred',
    admitted_on: person.official ? '1998-05-19' : '2025-11-20',
    official_on: person.official ? '1999-05-19' : null,
    probation_ends: person.official ? null : '2026-11-20',
    transferred_to: '',
    roles: index === 0 ? ['secretary'] : index === 3 ? ['deputy'] : [],
    revision: '1',
    has_factor: index !== 20,
    control: 'manages',
    account_waits: false,
    roles_waiting: [],
  })) as Member[];
}

export function detail(stage: SessionDetail['stage'] = 'draft'): SessionDetail {
  return {
    id: 's1',
    cell_id: 'c1',
    cell_name: 'Chi bộ bản Nà Lúa',
    committee: 'Đảng ủy xã Mường Tha',
    title: 'Sinh hoạt thường kỳ tháng 12',
    starts_at: at('19:30:00'),
    meets_at: at('19:30:00'),
    month: null,
    place: 'Nhà văn hóa bản Nà Lúa',
    mode: 'hybrid',
    kind: 'monthly',
    stage,
    chair_id: null,
    chair_name: 'Lò Văn Chung',
    minute_taker_id: null,
    minute_taker_name: '',
    i_chair: true,
    needs_new_time: null,
    group_name: null,
    items: items.map((state) => state.item),
    documents: [
      {
        id: 'd1',
        item_id: 'i5',
        name: 'Dự thảo Nghị quyết tháng 12.pdf',
        pages: 2,
        size: 182_000,
        sha256: 'd'.repeat(64),
        uploaded_at: at('08:00:00'),
        late_reason: null,
        my_last_page: 2,
        readers: 9,
      },
    ],
    summons:
      stage === 'draft'
        ? []
        : members().map((member, index) => ({
            member_id: member.id,
            name: member.name,
            sent_at: at('08:00:00'),
            seen_at: index % 4 === 3 ? null : at('09:10:00'),
            reply: index % 4 === 3 ? 'none' : index === 18 ? 'absent' : 'coming',
            reason: index === 18 ? 'Đi công tác tại tỉnh' : '',
            phone: index === 7 ? '482913' : member.phone,
            reached_at: index === 3 || index === 7 ? null : at('08:00:00'),
            unconfirmed: '',
            answer: 'none',
            entered_by: '',
            not_reached:
              index === 3
                ? 'Máy thư không nhận địa chỉ của người này (550 5.1.1 no such user).'
                : index === 7
                  ? 'Chưa có địa chỉ e-mail. Chưa có số điện thoại.'
                  : '',
          })),
    month_changes: [
      { item_id: 'i5', field: 'title', start: 21, text: 'tháng 12', was: 'tháng 11' },
    ],
    to_summon: 22,
    in_round: false,
    may_choose_time: false,
    eligible: true,
    authorised: stage !== 'draft',
    obstacles:
      stage === 'draft'
        ? ['Chưa có văn bản của cấp trên cho phép họp trực tuyến còn hiệu lực.']
        : [],
    cancelled: false,
    end_reason: '',
    rescheduled: [],
    withdrawn: [],
    roster_changed: [],
    amend_obstacle: '',
    not_summoned: [],
    revision: '1',
    i_lead: true,
  };
}

export function listed(): Sessions {
  const one = {
    cell_id: 'c1',
    cell_name: 'Chi bộ bản Nà Lúa',
    month: null,
    place: 'Nhà văn hóa bản Nà Lúa',
    mode: 'hybrid' as const,
    kind: 'monthly' as const,
    cancelled: false,
    documents: 3,
    documents_read: 1,
    i_chair: true,
    needs_new_time: null,
    report_received_at: null,
    report_returned: false,
    removed: false,
    reply: 'coming' as const,
    reply_reason: '',
    reply_answer: 'none' as const,
  };
  return {
    latest_resolution: 'da-be-mac',
    sessions: [
      {
        ...one,
        id: 'dang-bieu-quyet',
        title: 'Sinh hoạt thường kỳ tháng 12/2026',
        starts_at: at('19:30:00'),
        meets_at: at('19:30:00'),
        stage: 'items',
      },
      {
        ...one,
        id: 'soan-thao',
        title: 'Sinh hoạt chuyên đề về chuyển đổi số trong nông nghiệp',
        starts_at: new Date('2026-12-20T19:30:00+07:00').toISOString(),
        meets_at: new Date('2026-12-20T19:30:00+07:00').toISOString(),
        stage: 'draft',
      },
      {
        ...one,
        id: 'da-be-mac',
        title: 'Sinh hoạt thường kỳ tháng 11/2026',
        starts_at: new Date('2026-11-03T19:30:00+07:00').toISOString(),
        meets_at: new Date('2026-11-03T19:30:00+07:00').toISOString(),
        stage: 'closed',
        report_received_at: new Date('2026-11-03T21:20:00+07:00').toISOString(),
        report_returned: false,
      },
    ],
  };
}
