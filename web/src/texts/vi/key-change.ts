/** When the upper committee signs by a key that this device has not met. */
export const keyChange = {
  title: 'Cấp trên đã đổi mã đối chiếu ngày {date} ({by} xác nhận).',
  changed: 'Cấp trên đã đổi mã đối chiếu.',
  moved: 'Buổi họp này báo cáo lên {name}, có mã đối chiếu mới với máy này.',
  later: 'Đồng chí cứ họp và biểu quyết bình thường. Sau buổi họp, thư ký giúp đồng chí so mã mới.',
  why: 'Mời đồng chí gọi cấp trên theo số đã biết, nghe đọc mã mới rồi so từng nhóm:',
  otherwise: 'Khác dù một nhóm thì không xác nhận; mời đồng chí báo ngay cấp trên và chủ trì.',
  confirm: 'Đã so, trùng khớp',
} as const;
