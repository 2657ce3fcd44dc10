/** The fictional cell's proposed changes and handover. */
import type { components } from '../src/lib/api/schema.ts';
import { at } from './clock.ts';
import { members } from './convene.ts';

type S = components['schemas'];
const issuer = 'Đảng ủy xã Mường Tha';

function changes(): S['RosterChanges'] {
  const { id, name } = members().find((one) => one.kind === 'probationary')!;
  const vote = { session_id: 's0', voted_on: '2026-11-03', replaces: [], waiting: null };
  const admission = 'Đề nghị kết nạp quần chúng Lò Thị Ban vào Đảng';
  return {
    issuer,
    proposals: [
      {
        ...vote,
        id: 's0.m1',
        kind: 'official',
        member_id: id,
        name,
        text: `Đề nghị công nhận đồng chí ${name} là đảng viên chính thức`,
      },
      { ...vote, id: 's0.m2', kind: 'admission', member_id: null, name: '', text: admission },
    ],
    answered: [
      {
        id: 'a1',
        kind: 'admission',
        name,
        document: `08-QĐ/ĐU ngày 10/11/2025, ${issuer}`,
        reason: '',
        entered_by: 'Lò Văn Chung',
        entered_at: '2025-11-20T08:00:00Z',
      },
    ],
  };
}

const handover = (): S['SecretaryHandover'] => ({
  secretary: 'Lò Văn Chung',
  issuer,
  successors: members()
    .slice(1, 9)
    .map(({ id, name }) => ({ id, name, can_sign_in: true })),
  signatures: [
    {
      session_id: 's0',
      title: 'Sinh hoạt thường kỳ tháng 11',
      documents: ['Biên bản', 'Nghị quyết'],
    },
  ],
  sessions: [{ id: 's1', title: 'Sinh hoạt thường kỳ tháng 12', starts_at: at('19:30:00') }],
  tasks: [
    {
      id: 's0:t1',
      member_id: 'tv3',
      name: 'Lò Văn Quý',
      text: 'Sửa mương đầu bản',
      due: '2026-11-30',
      given_on: '2026-11-03',
    },
  ],
  waiting: null,
});

export const rosterAnswers = { 'roster-changes': changes, handover };
