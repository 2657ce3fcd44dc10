/** A cell's lists: sessions, members and signed documents. */
export const cellPages = {
  sessions: 'Buổi họp',
  sections: 'Các phần của mục Buổi họp',
  list: 'Các buổi họp',
  calendar: 'Lịch',
  permit: 'Điều kiện họp',
  new: 'Soạn buổi họp mới',
  coming: 'Sắp họp',
  'coming.none': 'Chưa có buổi họp nào sắp tới.',
  past: 'Đã họp năm {year}',
  reported: 'Cấp trên đã nhận báo cáo {day}',
  returned: 'Cấp trên trả lại báo cáo, cần bổ sung',
  leadersOnly: 'Trang này dành cho bí thư và phó bí thư. Mời đồng chí chọn mục khác.',

  members: 'Đảng viên',
  counts: '{official}\u00a0chính\u00a0thức, {probationary}\u00a0dự\u00a0bị',
  'members.work': 'Việc về đảng viên',
  dues: 'Đảng phí',
  groups: 'Tổ đảng',
  handover: 'Bàn giao',

  documents: 'Văn bản',
  'documents.none': 'Chưa có văn bản nào. Nghị quyết và biên bản sẽ hiện ở đây sau khi được ký.',
  'documents.year': 'Năm {year}',
  numbering: 'Số văn bản',
  review: 'Tổng kết năm',
} as const;
