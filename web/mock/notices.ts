/** Notices with their readers, and members' opinions to the committee. */
import type { components } from '../src/lib/api/schema.ts';
import { members } from './convene.ts';

type S = components['schemas'];
const daysAgo = (n: number) => new Date(Date.now() - n * 86_400_000).toISOString();

const notice = (): Pick<
  S['SentNotice'],
  keyof S['SentNotice'] & keyof S['OpenedNotice'] & keyof S['CommitteeNotice']
> => ({
  id: 'n1',
  issuer: 'Chi bộ bản Nà Lúa',
  author: 'Lò Văn Chung',
  title: 'Sáng Chủ nhật cả bản dọn mương',
  text: 'Tập trung lúc 7 giờ tại nhà văn hóa.\nMỗi đồng chí mang theo cuốc hoặc xẻng.',
  sent_at: daysAgo(1),
});

const recipients = (): S['NoticeReader'][] =>
  members()
    .slice(1, 13)
    .map(({ name }, i) => ({ name, read_at: i % 4 ? daysAgo(0) : null }));

const atCell = { peer_id: 'peer1', cell_id: 'c1', cell_name: 'Chi bộ bản Nà Lúa' };

export const answers: Record<string, () => unknown> = {
  '/api/officer/opinions': (): S['OpinionTasks'] => ({
    opinions: [
      { id: 'o2', sent_at: daysAgo(2), answered_at: null, ...atCell },
      { id: 'o1', sent_at: daysAgo(30), answered_at: daysAgo(28), ...atCell },
    ],
  }),
};

export const ofCell: Record<string, () => unknown> = {
  notices: (): S['SentNotices'] => ({
    notices: [
      {
        ...notice(),
        files: [],
        from_committee: false,
        reminded_at: null,
        withdrawn_at: null,
        recipients: recipients(),
      },
    ],
  }),
};
