/** A guest's or the meeting room's sound does not get through. */
export const outage = {
  guest: 'Hội nghị không nghe thấy đồng chí.',
  hall: 'Tiếng phòng họp không được truyền đi, không được ghi âm.',
  wait: 'Xin ngừng nói, chờ nối lại.',
  repeat: 'Đã nối lại.',
  repeatWhy: 'Mời đồng chí nói lại phần đã nói lúc mất kết nối.',
  dismiss: 'Đã hiểu',
} as const;
