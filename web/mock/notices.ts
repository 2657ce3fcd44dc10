/** Notices with their readers, and members' opinions with their answers. */
import type { components } from '../src/lib/api/schema.ts';
import { members } from './convene.ts';

type S = components['schemas'];
const daysAgo = (n: number) => new Date(Date.now() - n * 86_400_000).toISOString();

const notice = (): S['NoticeText'] => ({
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

const opinions = (): S['Opinion'][] => [
  {
    id: 'o2',
    member_name: 'Lường Thị Sen',
    text: 'Khu trên còn 18 hộ phải gánh nước. Bao giờ có đường ống?',
    sent_at: daysAgo(2),
    answer: '',
    answered_by: '',
    answered_at: null,
  },
  {
    id: 'o1',
    member_name: 'Lường Thị Sen',
    text: 'Đề nghị họp sớm hơn nửa giờ vào mùa đông.',
    sent_at: daysAgo(30),
    answer: 'Chi ủy nhất trí. Từ tháng sau họp lúc 19 giờ.',
    answered_by: 'Lò Văn Chung',
    answered_at: daysAgo(28),
  },
];

const atCell = { peer_id: 'peer1', cell_id: 'c1', cell_name: 'Chi bộ bản Nà Lúa' };

export const answers: Record<string, () => unknown> = {
  '/api/me/notices/all': (): S['Notices'] => ({
    notices: [
      {
        id: 'n1',
        text: notice().title,
        at: daysAgo(1),
        link: '/thong-bao/n1',
        sender: notice().issuer,
        read: false,
      },
      {
        id: 'n2',
        text: 'Chi ủy đã trả lời ý kiến của đồng chí.',
        at: daysAgo(28),
        link: '/y-kien',
        sender: '',
        read: true,
      },
    ],
  }),
  '/api/me/notices/n1/open': notice,
  '/api/officer/notices': (): S['CommitteeNotices'] => ({
    notices: [{ ...notice(), author: 'Mùa A Phong', withdrawn: false, from_above: false }],
  }),
  '/api/officer/notices/n1/readers': (): S['NoticeAtCells'] => ({
    bodies: [],
    cells: [
      {
        name: atCell.cell_name,
        received: true,
        older: false,
        reported_at: daysAgo(0),
        recipients: recipients(),
      },
      {
        name: 'Chi bộ bản Pá Khôm',
        received: true,
        older: true,
        reported_at: null,
        recipients: [],
      },
    ],
  }),
  '/api/officer/opinions': (): S['OpinionTasks'] => ({
    opinions: opinions().map(({ id, sent_at, answered_at }) => ({
      id,
      sent_at,
      answered_at,
      ...atCell,
    })),
  }),
};

export const ofCell: Record<string, () => unknown> = {
  notices: (): S['SentNotices'] => ({
    notices: [
      {
        ...notice(),
        from_committee: false,
        reminded_at: null,
        withdrawn_at: null,
        recipients: recipients(),
      },
    ],
  }),
  opinions: (): S['Opinions'] => ({ opinions: opinions() }),
  'opinions/own': (): S['OwnOpinions'] => ({ opinions: opinions(), committee_page: '/gop-y' }),
};
