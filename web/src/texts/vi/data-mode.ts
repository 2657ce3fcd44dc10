/** The modes that save data, at the device check and in the room. */
export const dataMode = {
  title: 'Tiết kiệm mạng',
  full: 'Xem mọi người',
  speakerOnly: 'Xem người nói',
  listenOnly: 'Chỉ nghe',
  asBefore: '{mode}, như lần trước',
  hourly: 'Khoảng {mb}\u00a0MB/giờ',
  votes: 'Cách nào cũng biểu quyết được.',
  cameraOff: 'Hai cách sau sẽ tắt hình của đồng chí.',
  extra: 'Khi có trình chiếu hoặc đồng chí bật hình thì tốn thêm.',
  close: 'Đóng',
} as const;
