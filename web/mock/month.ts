/** A fictional secretary's month, for looking at the screens without a server. Development and tests only. */
import type { MonthTask, MonthView } from '../src/lib/api/types.ts';
import { at } from './clock.ts';

const PAGE = '/phien/da-trieu-tap';
const effect = 'Nếu đồng ý hết, vẫn đủ tỷ lệ: 27/30 đảng viên chính thức có thể dự, cần 16.';

const task = (
  key: MonthTask['key'],
  state: MonthTask['state'],
  title: string,
  detail: string,
  status: string,
  link = PAGE,
): MonthTask => ({ key, state, title, detail, status, link, act: null, button: title });

export const month = (): MonthView => ({
  month: '2026-12',
  is_new: false,
  session: {
    id: 'da-trieu-tap',
    title: 'Sinh hoạt chi bộ thường kỳ tháng 12 năm 2026',
    kind: 'monthly',
    group_name: null,
    starts_at: at('19:30:00'),
    meets_at: at('19:30:00'),
    place: 'Nhà văn hóa bản',
    mode: 'hybrid',
    stage: 'convened',
    replies: { coming: 22, absent: 3, silent: 5, to_remind: 5, reminded_at: null },
  },
  tasks: [
    task('prepare', 'done', 'Chương trình', '7 mục, 1 việc chuyển sang', 'Đã xong'),
    task('papers', 'done', 'Tài liệu', 'Báo cáo tháng 11, Dự thảo nghị quyết', 'Đã xong'),
    task('summons', 'done', 'Thông báo triệu tập', 'Đã triệu tập 30 đồng chí', 'Đã xong'),
    task(
      'absences',
      'open',
      'Trả lời xin vắng',
      'Lò Thị Hoan, Lò Văn Quý',
      '2 chờ trả lời',
      `${PAGE}/xin-vang`,
    ),
    task(
      'dues',
      'optional',
      'Đảng phí',
      '26/30 đồng chí đã đóng tháng 12',
      'Đang thu',
      '/dang-phi',
    ),
    task(
      'score',
      'optional',
      'Chấm điểm trước',
      'Ghi sẵn phần tự chấm',
      'Chưa ghi',
      `${PAGE}/cham-diem`,
    ),
    task('meet', 'waiting', 'Họp chi bộ', '19:30 ngày 03/12/2026', 'Còn 3 ngày', `${PAGE}/vao`),
    task(
      'sign',
      'locked',
      'Ký tất cả văn bản',
      'Các văn bản của buổi họp: ký một lần',
      'Chờ họp xong',
      '',
    ),
  ],
  step: { task: 'absences', title: '2 đồng chí xin vắng đang chờ trả lời', detail: effect },
  next_starts_at: '2027-01-03T12:30:00Z',
  called_off: null,
  attention: [
    { title: 'Sửa mương đầu bản', detail: 'Quá hạn 14 ngày', link: '/cong-viec', urgent: true },
    {
      title: 'Cấp trên trả lời kiến nghị',
      detail: 'Về kinh phí nước sạch',
      link: '/thong-bao',
      urgent: false,
    },
  ],
});
