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
