import { expect, test } from 'vitest';
import { taskOf } from '../src/features/recordings/transcription/task';

const SHORT_NAMES = {
  'Cầm Bá Lợi': 'Lợi',
  'Hà Thị Mến': 'Mến',
  'Lò Thị Hà': 'Hà',
  'Vi Văn Sơn': 'Vi Sơn',
  'Lò Văn Sơn': 'Lò Sơn',
  'Y Thim Niê': 'Y Thim',
};
const people = Object.entries(SHORT_NAMES).map(([name, short_name]) => ({
  id: name,
  name,
  short_name,
}));
const from_ms = Date.parse('2026-12-02T18:00:00Z'); // the third, in Vietnam
const heard = (text: string) => taskOf({ text, person: 'speaker', from_ms }, people);

test.each([
  ['Giao đồng chí Lợi, đo lại đường', 'Cầm Bá Lợi'],
  ['giao đồng chí hà thị mến', 'Hà Thị Mến'],
  ['tôi xin nhận nhiệm vụ này', 'speaker'],
  ['giao đồng chí Y Thim', 'Y Thim Niê'],
  ['giao đồng chí Vi Sơn', 'Vi Văn Sơn'],
  ['giao đồng chí Sơn', ''],
  ['giao đồng chí Lợi cùng đồng chí Sơn', ''],
  ['giao đồng chí Lợi cùng đồng chí Mến', ''],
  ['phân công người lo thủy lợi', ''],
])('who: %s', (text, person) => expect(heard(text).person).toBe(person));

test.each([
  ['xong trước ngày hai mươi lăm tháng mười hai', '2026-12-25'],
  ['chậm nhất là mùng năm tháng một phải báo cáo', '2027-01-05'],
  ['trước ngày ba mốt tháng này', '2026-12-31'],
  ['hạn mười lăm tháng sau', '2027-01-15'],
  ['hoàn thành trong tháng hai', '2027-02-28'],
  ['Trước ngày 20/1/2027.', '2027-01-20'],
  ['trước ngày 20/1/2028', ''],
  ['trước ngày hai tháng này', ''],
  ['trước ngày ba mươi tháng hai', ''],
  ['trước ngày hai ba tháng mười hai âm lịch', ''],
  ['xem lại vụ ngày mười tháng một', ''],
  ['đo trước 5/1, nộp trước 9/1', ''],
])('when: %s', (text, due) => expect(heard(text).due).toBe(due));
