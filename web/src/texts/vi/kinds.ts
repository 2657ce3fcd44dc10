/** Preparing a session: its kind, who takes part, what items and papers are declared to hold. */
import { texts } from '$lib/i18n';

const titles = {
  monthly: 'Sinh hoạt chi bộ thường kỳ',
  thematic: 'Sinh hoạt chuyên đề',
  monthly_thematic: 'Sinh hoạt thường kỳ và chuyên đề',
  extraordinary: 'Họp bất thường',
  congress: 'Đại hội đảng viên',
  committee: 'Họp chi ủy',
  group: 'Họp tổ đảng',
  review: 'Kiểm điểm cuối năm',
} as const;

export const t = texts({
  kind: 'Kỳ họp',
  ...titles,
  'review.help': 'Kiểm điểm rồi bỏ phiếu kín xếp loại; không thay cho sinh hoạt thường kỳ.',
  'thematic.help': 'Không thay cho sinh hoạt thường kỳ.',
  'monthly_thematic.help': 'Làm xong phần này mới sang phần kia.',
  'extraordinary.help': 'Không thay cho sinh hoạt thường kỳ.',
  'congress.help': 'Có tỷ lệ dự họp riêng; chỉ họp trực tuyến hoàn toàn khi cấp trên cho phép.',
  'committee.help': 'Chỉ triệu tập chi ủy; không quyết định thay chi bộ.',
  'group.help': 'Buổi họp riêng của một tổ không thay cho sinh hoạt thường kỳ.',
  'round.help': 'Triệu tập một lần cho mọi tổ. Tổ trưởng chủ trì, và chọn lại giờ nếu cần.',
  'group.all': 'Tất cả các tổ',
  'committee.who': 'Chi ủy viên, ngoài bí thư và phó bí thư',
  'group.chair': 'Tổ trưởng chủ trì',
  'group.who': 'Các đảng viên khác của tổ',
  choose: 'Chưa chọn',
  'declare.item': 'Tính chất của mục',
  'declare.paper': 'Tính chất của văn bản',
  'content.none': 'Thông thường, không mật',
  'content.state_secret': 'Bí mật nhà nước',
  'content.discipline': 'Kỷ luật',
  'content.personnel': 'Nhân sự',
  'content.election': 'Bầu cử',
  'secret.item': 'Không gõ tên hay nội dung vào máy. Chỉ bàn khi họp tập trung, bằng bản giấy.',
  'secret.paper':
    'Không gửi văn bản mật lên hệ thống. Mời đồng chí dùng bản giấy khi họp tập trung.',
  'apart.act': 'Chuyển mục {number} sang buổi họp tập trung',
  'apart.done':
    'Đã chuyển mục này sang bản nháp “Họp tập trung”, tạm đặt vào hôm sau. Mời đồng chí lưu bản này, rồi mở bản nháp đó ở trang chi bộ.',
});

export const forRecord = texts({
  ...titles,
  'apart.title': 'Họp tập trung',
});
