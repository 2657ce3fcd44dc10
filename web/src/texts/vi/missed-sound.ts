/** What the chair is told before a vote about members who missed sound. */
import { texts } from '$lib/i18n';

export const t = texts({
  now: 'Máy đang không nhận được tiếng: {names}.',
  earlier: 'Máy có lúc không nhận được tiếng trong mấy phút vừa qua: {names}.',
  advice: 'Nên đọc lại nội dung trước khi biểu quyết.',
} as const);
