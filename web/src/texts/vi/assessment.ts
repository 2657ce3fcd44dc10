/** What the cell's leaders read of the verdict. */
export const assessment = {
  title: 'Cấp trên sẽ thấy',
  there: 'Đây là lời của máy chủ cấp trên. Lời xác nhận của đảng viên thì chỉ cấp trên thấy.',
  here: 'Máy chủ của chi bộ tự kiểm tra. Cấp trên còn đối chiếu với danh sách đăng ký và văn bản của mình.',
  explain: 'Giải thích thêm',
  'explain.about': 'Cán bộ theo dõi sẽ đọc lời này cùng hồ sơ. Biên bản và báo cáo giữ nguyên.',
  by: '{by} giải thích lúc {time}, {day}',
} as const;
