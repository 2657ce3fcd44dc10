/** What is made of a session to be taken away and kept. */
import type { Archived, Films, Keeping, StoreChecked } from '../src/lib/api/types.ts';

export function films(): Films {
  const made = {
    percent: 100,
    why: '',
    left_out: 2,
    bytes: 181_000_000,
    sha256: '9f2c'.repeat(16),
  };
  return {
    films: [
      { ...made, kind: 'video', state: 'done' },
      { ...made, kind: 'audio', state: 'stopped', percent: 40 },
    ],
  };
}

const AT = '2026-12-05T02:00:00Z';

export function archive(): Archived {
  const kept = { until: null, source: '', uncertain: true };
  return {
    disposals: [],
    retention: [
      { ...kept, kind: 'record', label: 'Nhật ký, biên bản, nghị quyết', words: 'Vĩnh viễn' },
      { ...kept, kind: 'papers', label: 'Tài liệu họp', words: '10 năm, đến hết năm 2036' },
    ],
    filings: [{ place: 'handbook', reference: 'Số 118', by: 'Lò Văn Chung', at: AT }],
    checked_at: AT,
    faults: [],
    transfer_list: '/api/officer/transfer-list',
  };
}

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
