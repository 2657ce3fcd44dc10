/** Notices: the member's list, and the pages of those who send them. */
export const notices = {
  title: 'Thông báo',
  fresh: 'Thông báo mới',
  more: 'Còn {n} thông báo chưa đọc',
  unread: 'Chưa đọc',
  seen: 'Đã xem',
} as const;
