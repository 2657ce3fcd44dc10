/** What the chair is told before a vote about members who missed sound. */
import { texts } from '$lib/i18n';

export const t = texts({
  now: 'Đang không nghe được: {names}.',
  earlier: 'Có lúc không nghe được trong mấy phút vừa qua: {names}.',
  advice: 'Nên đọc lại nội dung trước khi biểu quyết.',
} as const);
