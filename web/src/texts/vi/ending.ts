/** The warning before the application ends a session. */
export const ending = {
  title: 'Buổi họp sắp tự kết thúc',
  why: 'Đã lâu không ai thao tác. Nếu không ai trả lời, hệ thống kết thúc buổi họp lúc {time}.',
  answer: 'Vẫn đang họp',
} as const;
