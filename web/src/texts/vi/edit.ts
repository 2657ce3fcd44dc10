/** Two people edit one record. */
import { texts } from '$lib/i18n';

export const t = texts({
  conflict: 'Chưa lưu: người khác vừa sửa cùng chỗ',
  keepMine: 'Lưu lần nữa để giữ phần đồng chí viết.',
  takeTheirs: 'Dùng bản của người kia',
  merged: 'Đã gộp phần người khác vừa sửa',
  field: '{label}: {value}',
  empty: 'để trống',
  changed: 'đã đổi',
  removed: 'đã bỏ',
  added: 'mới thêm',
});

/** `Địa điểm: “Nhà văn hóa”`. With `options`, values are shown by their labels. */
export function fieldValue(
  label: string,
  value: unknown,
  options: readonly { value: string; label: string }[] = [],
): string {
  const words = [value ?? '']
    .flat()
    .map((one) => options.find((option) => option.value === one)?.label ?? String(one))
    .join(', ');
  return t('field', { label, value: words ? `“${words}”` : t('empty') });
}
