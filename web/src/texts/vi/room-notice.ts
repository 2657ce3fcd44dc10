/** The notice slot, and the notices of the member's room. */
export const roomNotice = {
  details: 'Xem đủ lời nhắc',
  slowTitle: 'Trang đang tải chậm.',
  slowWhy: 'Phần còn thiếu sẽ tự hiện khi tải xong.',
  loadingSound: 'Đang tải phần âm thanh: {percent}%',
  troubleTitle: 'Hệ thống chưa ghi được nhật ký',
  recordingStoppedTitle: 'Việc ghi âm, ghi hình đang dừng.',
  recordingStoppedWhy:
    'Khi ghi âm, ghi hình trở lại, hội nghị mới biểu quyết và công bố kết quả tiếp được.',
  quorumTitle: 'Thiếu {count} đồng chí để đủ tỷ lệ.',
  quorumWhy: 'Cần {needed} đảng viên chính thức có mặt.',
  refusedLate: 'Việc đã gửi chưa được ghi.',
  dismiss: 'Đã rõ',
  voided: 'Đã hủy lần biểu quyết: {reason}',
} as const;
