/** What the chair is told before a vote about members who missed sound. */
import { texts } from '$lib/i18n';

export const t = texts({
  now: 'Máy của đồng chí {names} đang không nhận được tiếng hội nghị.',
  earlier: 'Mấy phút qua, máy của đồng chí {names} có lúc không nhận được tiếng hội nghị.',
  advice: 'Nên đọc lại nội dung trước khi biểu quyết.',
} as const);
