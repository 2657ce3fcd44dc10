/** The fictional yearly review and rehearsal. */
import type { Rehearsal } from '../src/features/notebook/rehearsal/latest.ts';
import type { MyReview, YearReview, YearSummary } from '../src/features/notebook/review/review.ts';

const NAMES = ['Lò Văn Chung', 'Hà Thị Mến', 'Lường Thị Sen', 'Trần Thị Bích Ngọc', 'Giàng A Páo'];

const review = (year: number): YearReview => ({
  year,
  due_on: `${year}-12-20`,
  barred: true,
  people: NAMES.map((name, n) => ({ member_id: `m${n}`, name, on_paper: n < 3, handed_at: null })),
  session: {
    id: 'soan-thao',
    starts_at: `${year}-12-26T12:30:00Z`,
    meets_at: `${year}-12-26T12:30:00Z`,
    stage: 'draft',
    closed: false,
  },
  revision: '1',
});

const held =
  'Có 11 buổi họp đã bế mạc.\nHệ thống chưa có biên bản sinh hoạt thường kỳ của tháng 2.';
const summary: YearSummary = {
  sections: [
    { key: 'sessions', heading: 'Sinh hoạt chi bộ', text: held, drafted: held },
    { key: 'direction', heading: 'Phương hướng năm tới', text: '', drafted: '' },
  ],
  revision: '1',
};

export const answers = {
  '/api/cells/c1/rehearsal': (): { rehearsal: Rehearsal | null } => ({ rehearsal: null }),
  '/api/cells/c1/self-assessment': (): MyReview => ({ assessment: null }),
  '/api/cells/c1/reviews/2026': () => review(2026),
  '/api/cells/c1/reviews/2026/summary': () => summary,
};
