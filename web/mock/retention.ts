/** How the recording of the mock session is kept. */
import type { Keeping, Keepings } from '../src/lib/api/types.ts';

const rule = 'Bản ghi được lưu ít nhất 60 tháng, và đến khi cấp trên chấp nhận báo cáo.';

export const keeping = (): Keeping => ({
  session_id: 's1',
  title: 'Sinh hoạt thường kỳ',
  cell_name: 'Chi bộ bản Thử',
  ended_at: '2026-03-03T14:00:00Z',
  kept_until: '2031-03-03',
  state: 'kept',
  sentences: [rule],
  acts: ['hold'],
});

export const keepings = (): Keepings => ({
  rule,
  recordings: [{ ...keeping(), state: 'asked', acts: ['approve', 'withdraw'] }],
});
