/** Rules in the tree of bodies: whose they are, and what binds. */
import { texts } from '$lib/i18n';

export const rulings = {
  body: 'Quy định của',
  from: 'Do {body} quy định.',
  'from.binding': 'Do {body} quy định, bắt buộc với cấp dưới.',
  binding: 'Bắt buộc với cấp dưới.',
  yields: 'Không áp dụng vì cấp trên đã quy định bắt buộc:',
  limit: '{body} đã quy định bắt buộc: {value}.',
  'limit.stricter': 'Chỉ ghi được mức này hoặc chặt hơn.',
  'limit.same': 'Không ghi được mức khác.',
  below: 'Đối với cấp dưới',
  'below.binding': 'Bắt buộc: cấp dưới không được nới lỏng',
  'below.help': 'Chỉ quy định bắt buộc mới tự chuyển đến máy chủ của cấp dưới.',
  unmatched: 'Cấp ủy mà máy chủ khác có, ở đây chưa có',
  'unmatched.help':
    'Thêm cấp ủy cùng mã hoặc cùng tên thì chi bộ chưa xếp sẽ tự vào đó. Hoặc chuyển chi bộ bằng tay.',
  'unmatched.line': '{n} chi bộ của {peer}, đang thuộc {body}.',
} as const;

export const t = texts(rulings);
