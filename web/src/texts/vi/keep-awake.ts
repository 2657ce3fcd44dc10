/** The warning that the screen may lock during a session. */
export const keepAwakeTexts = {
  title: 'Màn hình có thể tự khóa.',
  hold: 'Giữ sáng',
  advice: 'Để không lỡ điểm danh, biểu quyết, mời đồng chí tắt Tự động khóa trong cài đặt của máy.',
  dismiss: 'Đã hiểu',
} as const;
