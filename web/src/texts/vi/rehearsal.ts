/** The rehearsal. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Họp thử',
  mark: 'HỌP THỬ',
  'mark.why': 'Không ghi hình, không có giá trị',
  about:
    'Cả chi bộ tập vào phòng, điểm danh, phát biểu và biểu quyết trên đúng màn hình của buổi họp thật.',
  nothing: 'Không ghi âm, ghi hình, không lưu biên bản, không gửi gì lên cấp trên.',
  needs: 'Cần ít nhất hai người.',
  none: 'Hiện chi bộ không họp thử. Khi bí thư mở, nút vào sẽ hiện ở đây.',
  start: 'Bắt đầu họp thử',
  again: 'Họp thử lần nữa',
  running: 'Chi bộ đang họp thử',
  until: 'Tự kết thúc lúc {time}.',
  join: 'Vào họp thử',
  lead: 'Vào điều hành',
  end: 'Kết thúc họp thử',
  'end.ask': 'Mọi người sẽ ra khỏi phòng họp thử.',
  cancel: 'Quay lại',
  over: 'Buổi họp thử đã kết thúc',
  'over.kept': 'Kết quả thử sẽ tự xóa.',
  results: 'Kết quả thử',
  'results.joined': '{joined}/{all} đồng chí đã vào.',
  'results.how': 'Hình và tiếng: máy báo đã gửi. Mời từng người nói để biết có nghe rõ không.',
  'results.absent': 'Chưa vào: {names}.',
  name: 'Đồng chí',
  camera: 'Hình',
  microphone: 'Tiếng',
  voted: 'Phiếu',
  yes: 'Được',
  no: 'Chưa',
  'no.quorum': 'Họp thử không cần đủ số người.',
  'no.vote': 'Không có',
} as const);

export const forRecord = texts({
  invitation:
    '[HỌP THỬ, không phải sinh hoạt chi bộ] Mời đồng chí vào thử máy trước {time}: {link}',
});
