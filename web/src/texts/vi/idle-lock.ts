/** The lock screen of idle staff. */
export const idleLock = {
  title: 'Trang đã khóa vì lâu không dùng',
  unlock: 'Mở khóa',
  signOut: 'Đăng xuất',
  asMember: 'Về trang của chi bộ',
  noFactor: 'Đồng chí chưa có mã đăng nhập để mở khóa. Mời đăng nhập lại rồi quay về trang này.',
  signIn: 'Đăng nhập ở cửa sổ mới',
} as const;
