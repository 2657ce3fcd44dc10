/** What a machine made of a fictional discussion. */
import type { SessionWords, SpokenLine } from '../src/features/recordings/transcription/types.ts';

const BEGAN = Date.parse('2026-12-03T12:50:00Z');
const SAID: [string, string, SpokenLine['likely']][] = [
  [
    'Lường Thị Sen',
    'Thưa hội nghị tôi kiến nghị xã sửa đoạn đường vào bản trước mùa mưa',
    'petition',
  ],
  ['Cầm Bá Lợi', 'Đoạn ấy dài khoảng hai trăm mét xe chở ngô không qua được', null],
  ['Lò Văn Chung', 'Giao đồng chí Lợi đo lại và báo cáo trong buổi họp sau', 'task'],
];

export const words = (): SessionWords => ({
  stage: 'made',
  version: 1,
  items: { i1: '2. Nhiệm vụ tháng 12' },
  unread: 0,
  lines: SAID.map(([name, text, likely], id) => ({
    ...{ id, name, text, likely, person: null, item: 'i1', heard: '', mended_by: '' },
    from_ms: BEGAN + id * 9000,
    to_ms: BEGAN + id * 9000 + 7000,
    doubtful: id === 1 ? [8, 9] : [],
    late: '',
  })),
  advice: [
    {
      about: 'summary',
      item: 'i1',
      asked_at: new Date(BEGAN).toISOString(),
      state: 'done',
      suggestions: [{ text: '… kiến nghị xã sửa đoạn đường vào bản …', cites: [0], topic: '' }],
      dropped: 2,
      cause: null,
    },
  ],
});
