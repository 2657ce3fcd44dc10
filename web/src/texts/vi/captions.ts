/** What members read of speech that a machine turned into text. */
export const captions = {
  captions: 'Phụ đề',
  on: 'bật',
  off: 'tắt',
  turnOn: 'Bật phụ đề',
  turnOff: 'Tắt phụ đề',
  machine: 'Máy chép, có thể sai',
  machineShort: 'Máy chép',
  back: 'Đọc lại',
  stopped: 'Phụ đề bị gián đoạn.',
  ended: 'Buổi họp này không còn phụ đề.',
  quiet: 'Có người nói thì chữ sẽ hiện ở đây.',
  away: 'Đang nối lại phụ đề…',
  missed: 'Đọc phần bị lỡ',
  missedTitle: 'Trong lúc mất kết nối',
  close: 'Đóng',
} as const;
