/** Telephone calls in a running session. */
export const telephone = {
  connected: 'Có điện thoại nối vào họp: {names}.',
  carrier: 'Nhà mạng có thể nghe được cuộc gọi.',
  onHold: 'Điện thoại đang giữ máy, không nghe họp: {names}.',
  calling: 'Có người gọi vào bằng mã của {names}, đang chờ.',
  muted: 'Người gọi bằng mã của {name} đang tắt tiếng',
  unmute: 'Mời người gọi bấm phím 6 và xưng tên.',
  hold: 'Giữ máy',
  resume: 'Cho nghe lại',
  cutOff: '{name} (đang gián đoạn)',
  unknown: 'người chưa được nhận giọng',
  waiting: 'Gọi điện thoại, đang chờ',
  identifying: 'Điện thoại, chờ nhận giọng',
  attending: 'Qua điện thoại',
  interrupted: 'Điện thoại bị gián đoạn',
  held: 'Điện thoại đang giữ máy',
} as const;
