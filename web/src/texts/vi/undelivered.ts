/** A report that cannot reach the upper committee. */
import { texts } from '$lib/i18n';

export const t = texts({
  title: 'Chưa gửi được cho cấp trên',
  unpaired: 'Người quản trị cần ghép máy chủ này với cấp trên.',
});
