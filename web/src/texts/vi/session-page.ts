/** The page of one session, and its sections. */
export const sessionPage = {
  title: 'Buổi họp',
  sections: 'Các phần của buổi họp',
  summons: 'Triệu tập',
  'own.before': 'Phần của tôi',
  'own.running': 'Dự họp',
  'own.over': 'Kết quả',
  after: 'Sau họp',
  documents: 'Văn bản và chữ ký',
  attendance: 'Có mặt',
  recording: 'Bản ghi',
  assessment: 'Cấp trên sẽ thấy',
  readers: 'Ai đã xem',
  round: 'Các tổ',
  chair: 'Vào điều hành',
} as const;
