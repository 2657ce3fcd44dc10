/** Fictional members and agenda of a cell, for looking at the screens without a server. Development and tests only. */
import type { ItemState, Person } from '../src/lib/api/types.ts';
import { at } from './clock.ts';

type Seed = [name: string, title: string, where: 'remote' | 'in_room', line: Person['line']];

const ROSTER: Seed[] = [
  ['Lò Văn Chung', 'Bí thư', 'remote', 'good'],
  ['Quàng Văn Thịnh', '', 'remote', 'fair'],
  ['Lường Thị Sen', '', 'remote', 'poor'],
  ['Hà Thị Mến', 'Phó Bí thư', 'in_room', 'none'],
  ['Trần Thị Bích Ngọc', '', 'in_room', 'none'],
  ['Bạc Cầm Minh', '', 'in_room', 'none'],
  ['Vi Thị Duyên', 'Thư ký', 'remote', 'good'],
  ['Nguyễn Hữu Phúc', '', 'remote', 'good'],
  ['Cầm Bá Lợi', '', 'remote', 'poor'],
  ['Tòng Thị Xuân', '', 'remote', 'poor'],
  ['Sùng A Tủa', '', 'remote', 'fair'],
  ['Giàng Thị Mỷ', '', 'remote', 'good'],
  ['Lầu A Páo', '', 'remote', 'good'],
  ['Mùa Thị Dua', '', 'in_room', 'none'],
  ['Hoàng Văn Tiến', '', 'remote', 'fair'],
  ['Đinh Thị Thắm', '', 'remote', 'good'],
  ['Vàng A Chớ', '', 'remote', 'none'],
  ['Lò Thị Pánh', '', 'remote', 'none'],
  ['Điêu Văn Hặc', '', 'remote', 'none'],
  ['Cà Văn Pản', '', 'remote', 'none'],
  ['Lường Văn Khôi', 'Dự bị', 'remote', 'good'],
  ['Quàng Thị Nga', 'Dự bị', 'remote', 'none'],
];

export function people(): Person[] {
  return ROSTER.map(([name, title, where, line], index) => {
    const id = `p${String(index + 1).padStart(2, '0')}`;
    const official = title !== 'Dự bị';
    const dropped = index === 8 || index === 9;
    const away = (index >= 13 && index <= 19) || index === 21;
    const excused = index === 18 || index === 19;
    return {
      id,
      name,
      title: title === 'Dự bị' ? '' : title,
      honour: index === 2 ? 'Huy hiệu 50 năm tuổi Đảng' : '',
      official,
      votes: official,
      attendance: dropped ? 'dropped' : excused ? 'absent_reason' : away ? 'expected' : 'present',
      place: away ? null : where,
      connected: !dropped && !away && where === 'remote',
      devices: !dropped && !away && where === 'remote' ? 1 : 0,
      since: at(dropped ? '20:01:00' : '19:33:00'),
      checked_in: !away,
      entered: false,
      unreached: false,
      too_late: false,
      barred: false,
      excused_by_standing: false,
      site_cut_off: false,
      vouched_by: [],
      reason: excused ? 'Đi công tác tại tỉnh' : '',
      line: dropped ? 'none' : line,
      key_id: where === 'remote' && !away ? `khoa-${id}` : null,
      microphone: index === 1 || index === 0,
      camera: where === 'remote' && !away && index !== 11,
      asked_floor_at: index === 2 ? at('20:03:05') : index === 4 ? at('20:03:25') : null,
    };
  });
}

const TITLES: [string, string, number, ItemState['item']['kind'], string][] = [
  ['19:30', 'Khai mạc, điểm danh', 12, 'other', 'ordinary'],
  ['19:42', 'Đảng phí, thông qua chương trình', 6, 'report', 'ordinary'],
  ['19:48', 'Nước sạch cho khu Nà Lúa trên', 14, 'discussion', 'ordinary'],
  ['20:02', 'Đề nghị kết nạp quần chúng Lò Thị Hoa', 15, 'vote', 'admit_member'],
  ['20:15', 'Thông qua Nghị quyết tháng 12', 20, 'vote', 'resolution'],
  ['20:35', 'Giao việc, chấm điểm buổi họp', 20, 'discussion', 'ordinary'],
  ['20:55', 'Đọc biên bản, bế mạc', 10, 'other', 'ordinary'],
];

export function items(current: number): ItemState[] {
  return TITLES.map(([time, title, minutes, kind, decision], index) => ({
    item: {
      id: `m${index + 1}`,
      number: index + 1,
      label: `${index + 1}`,
      kind,
      title,
      minutes,
      motion: kind === 'vote' ? title : null,
      decision,
      presenter_id: null,
      presenter_name: '',
    },
    state: index < current ? 'done' : index === current ? 'current' : 'waiting',
    started_at: index <= current ? at(`${time}:00`) : null,
    seconds: index < current ? minutes * 60 : 0,
    current_since: index === current ? at(`${time}:00`) : null,
    expected_at: at(`${time}:00`),
    conclusion: index === 2 ? 'Giao ban quản lý bản làm bể nước trước 30/3.' : '',
    postponed_why: '',
  }));
}
