/** Which committee the cells of each body report to. */
export const reporting = {
  title: 'Nơi nhận báo cáo',
  unclear:
    '{n} chi bộ chưa có nơi nhận báo cáo. Buổi họp của các chi bộ này chưa được ký xác nhận.',
  search: 'Tìm đảng bộ',
  more: 'Còn {n} đảng bộ; mời đồng chí tìm theo tên.',
  cells: '{n} chi bộ',
  to: 'Báo cáo lên {name}',
  none: 'Chưa chọn',
  own: 'Từng đảng bộ chọn riêng',
  choose: 'Chọn',
  change: 'Đổi',
  'choose.title': 'Nơi nhận báo cáo của {name}',
  committee: 'Máy chủ của cấp ủy',
  inherited: 'Theo đảng bộ cấp trên',
  'help.root': 'Áp dụng cho mọi đảng bộ chưa chọn riêng.',
  help: 'Cấp ủy này nhận ngay danh sách đảng viên, rồi nhận các buổi họp triệu tập từ nay. Buổi đã triệu tập vẫn báo cáo về nơi cũ.',
  save: 'Lưu',
  cancel: 'Thôi',
} as const;
