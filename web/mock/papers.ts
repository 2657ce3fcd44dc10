/** A fictional report: its text, and when the chair showed it. */
import type { Recording } from '../src/lib/api/types.ts';
import type { PaperText, TextBlock } from '../src/features/documents/papers/paper.ts';
import { blockPlace } from '../src/features/documents/papers/places.ts';

/** What stands between stars is bold. */
function block(kind: TextBlock['kind'], label: string, text: string, more = {}): TextBlock {
  const runs = text.split('*').map((piece, i) => ({ text: piece, bold: i % 2 === 1 }));
  return {
    kind,
    level: 1,
    label,
    runs,
    rows: [],
    page: 1,
    aside: false,
    footnote: false,
    doubts: [],
    ...more,
  };
}

const row = (...texts: string[]) =>
  texts.map((text) => ({ text, columns: 1, rows: 1, bold: false }));

export const paperText = (): PaperText => ({
  source: 'document',
  blocks: [
    block('paragraph', '', 'CHI BỘ BẢN NÀ LÚA', { aside: true }),
    block('heading', '', 'Báo cáo kết quả tháng 11'),
    block('paragraph', '', 'Chi bộ đã hoàn thành *9 trên 10* nhiệm vụ đề ra.'),
    block('item', '1.', '*Nước sạch.* Khu Nà Lúa trên còn thiếu 400 m ống; 18 hộ vẫn gánh nước.'),
    block('item', '2.', '*Sản xuất.* Đã gieo trồng 12 ha cây vụ đông, đạt kế hoạch.'),
    block('table', '', '', {
      page: 2,
      rows: [row('Khu', 'Có nước', 'Chưa có'), row('Nà Lúa trên', '7', '18')],
    }),
  ],
  unread: [],
  pending: false,
  cut: false,
});

export const listedPaper = { name: 'Báo cáo tháng 11', pages: 2, sha256: 'd'.repeat(64) };
const place = { document: 'd1', ...blockPlace(paperText().blocks, 3) };

export const showings: Recording['showings'] = [
  { ...listedPaper, at_ms: 0, end_ms: 60_000, place },
];
