/** A check of the archive that found damage, and how long a recording is kept. */
import type { Keeping, StoreChecked } from '../src/lib/api/types.ts';

const AT = '2026-12-05T02:00:00Z';

export function checks(): StoreChecked {
  const lost = { session_id: 's1', cell_name: 'Chi bộ bản Nà Lúa', starts_at: AT, meets_at: AT };
  const damaged = [{ ...lost, faults: ['Mất: report/s1.zip.'] }];
  return {
    every_days: 30,
    sessions: 12,
    waiting: 1,
    files: 4210,
    last_at: AT,
    damaged,
    stored: 310,
    faults: [],
    disposals: [],
  };
}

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
