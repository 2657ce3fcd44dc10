/** Around the pages of the guide, whose own text is in docs/guide. */
export const guide = {
  pages: 'Các trang hướng dẫn',
  'dang-vien': 'Đảng viên',
  'bi-thu': 'Bí thư',
  'chu-tri': 'Chủ trì',
  'thu-ky': 'Thư ký',
  'can-bo': 'Cán bộ cấp trên',
  'phieu-kin': 'Phiếu kín',
  'goi-dien': 'Gọi điện',
  'su-co': 'Khi gặp sự cố',
  address: 'Địa chỉ trang: {address}',
  helper: 'Người hỗ trợ: {name}, {phone}',
  home: 'Về trang đầu',
  print: 'In trang này',
} as const;
