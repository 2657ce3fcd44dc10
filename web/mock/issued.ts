/** A session's documents: minutes that the scribe has signed, and a resolution to be written. */
import type { IssuedDocuments } from '../src/lib/api/types.ts';

const untouched = {
  about: '',
  owed: true,
  outdated: false,
  impeded: null,
  revision: 0,
  draft_sha256: '',
  versions: [],
};

export const issued = (): IssuedDocuments => ({
  title: 'Sinh hoạt thường kỳ tháng 12',
  due_at: '2026-12-05T14:00:00Z',
  overdue: false,
  sealing: false,
  former: false,
  ways: ['server', 'outside'],
  documents: [
    {
      ...untouched,
      name: 'minutes',
      title: 'Biên bản',
      number: 'Số 12-BB/CB',
      versions: [
        {
          version: 1,
          issued_at: '2026-12-03T14:00:00Z',
          reason: '',
          sha256: 'a'.repeat(64),
          url: '/api/sessions/da-be-mac/reports/minutes',
          waits_for: 'Lò Văn Chung',
          signatures: 1,
          signed_by: ['Vi Thị Duyên'],
          mine: true,
          mine_later: false,
          findings: [
            {
              level: 'ok',
              sentence: 'Chữ ký của người ghi biên bản hợp lệ.',
              about: 'certificate',
            },
          ],
          set_apart: true,
          received_at: null,
          error: '',
        },
      ],
    },
    { ...untouched, name: 'resolution', title: 'Nghị quyết', number: 'Số 12-NQ/CB' },
  ],
});

/** Signed documents of two years. */
const signed = (held_at: string, month: string, name: string, title: string, number: string) => ({
  session_id: name === 'resolution' ? 'da-be-mac' : `da-hop-${month}`,
  session_title: `Sinh hoạt thường kỳ tháng ${month}`,
  cell_id: 'c1',
  held_at,
  name,
  title,
  number,
});

export const library = () => ({
  documents: [
    signed('2026-11-03T12:30:00Z', '11', 'resolution', 'Nghị quyết', 'Số 11-NQ/CB'),
    signed('2026-11-03T12:30:00Z', '11', 'minutes', 'Biên bản', 'Số 11-BB/CB'),
    signed('2026-11-03T12:30:00Z', '11', 'report', 'Báo cáo', 'Số 11-BC/CB'),
    signed('2025-12-03T12:30:00Z', '12', 'minutes', 'Biên bản', 'Số 12-BB/CB'),
  ],
});
