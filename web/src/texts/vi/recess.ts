/** A recess: the chair's choice of its length, and the screen that everybody sees during it. */
import { texts } from '$lib/i18n';

export const recess = {
  question: 'Nghỉ giải lao bao lâu?',
  minutes: '{n} phút',
  until: 'đến {time}',
  cancel: 'Thôi',
  title: 'Đang nghỉ giải lao',
  resumesAt: 'Họp tiếp lúc',
  wasToResumeAt: 'Đã hẹn họp tiếp lúc',
  beganAt: 'Nghỉ từ lúc',
  left: 'Còn {time}',
  due: 'Đã đến giờ',
  overrun: 'Đã quá {n} phút',
  length: 'Nghỉ {n} phút',
  recorded: 'Giờ nghỉ, tiếng và hình tự tắt. Ai bật lại trên máy của mình thì vẫn được ghi.',
  stillMuted: 'Còn tắt tiếng sau giờ nghỉ: {names}.',
  stillMutedWhy: 'Xin nhắc người ở đó bật tiếng theo lời nhắc trên màn hình. Máy không tự bật.',
  next: 'Sau giải lao',
  'next.agenda': 'Thông qua chương trình',
  'next.conclusion': 'Kết luận buổi họp',
  'next.minutes': 'Thông qua biên bản',
  'next.closing': 'Bế mạc',
  readDraft: 'Đọc dự thảo',
  close: 'Đóng',
} as const;

export const t = texts(recess);
