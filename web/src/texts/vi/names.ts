/** The sheet of names, on which the roll and raised hands of the meeting room are entered. */
import { texts } from '$lib/i18n';

export const names = {
  title: 'Danh sách tại phòng họp',
  all: 'Cả phòng',
  except: 'trừ {n} đồng chí',
  again: 'Làm lại',
  approve: 'Tán thành',
  disapprove: 'Không tán thành',
  abstain: 'Không có ý kiến',
  none: 'Không giơ tay',
  'hands.own': 'Đã tự bấm trên máy',
  'hands.head': 'Tại phòng: {counts}',
  'hands.read': 'Mời đồng chí đọc lại cho cả phòng nghe rồi ghi.',
  'hands.record': 'Ghi {n} ý kiến giơ tay',
  'hands.strike': 'Ghi lại ý kiến giơ tay',
  'hands.sum': 'Cả hội nghị, tạm tính. Cần {needed}/{base} tán thành.',
  'hands.waiting': 'Chưa biểu quyết',
  left: 'Còn {time}',
  over: 'Hết giờ',
  in_room: 'Có mặt tại phòng',
  excused: 'Vắng có lý do',
  unseen: 'Chưa thấy',
  'roll.all': 'Tất cả có mặt',
  'roll.help': 'Chọn tất cả, rồi bấm vào ô của người vắng.',
  'roll.connected': 'Đang kết nối, có thể ở xa',
  'roll.reason': 'Lý do vắng của đồng chí {name}',
  'roll.reason.missing': 'Mời đồng chí ghi lý do vắng của đồng chí {name}.',
  'roll.head': 'Ghi thêm: {counts}',
  'roll.read': 'Ai chưa thấy sẽ được ghi là vắng khi điểm danh xong.',
  'roll.record': 'Ghi điểm danh {n} đồng chí',
  'roll.online': 'Dự trực tuyến, chưa điểm danh: {n}',
  'roll.done': 'Đã điểm danh tất cả.',
  'roll.code': 'Mã điểm danh',
} as const;

export const t = texts(names);
