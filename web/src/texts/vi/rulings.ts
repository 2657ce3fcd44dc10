/** Rules in the tree of bodies: whose they are, and what binds. */
import { texts } from '$lib/i18n';

const alsoPrinted = {
  binding: 'Bắt buộc với cấp dưới.',
  'question.none': 'không có',
} as const;

export const rulings = {
  body: 'Quy định của',
  from: 'Do {body} quy định.',
  'from.binding': 'Do {body} quy định, bắt buộc với cấp dưới.',
  ...alsoPrinted,
  yields: 'Không áp dụng vì cấp trên đã quy định bắt buộc:',
  limit: '{body} đã quy định bắt buộc: {value}.',
  'limit.stricter': 'Chỉ ghi được mức này hoặc chặt hơn.',
  'limit.same': 'Không ghi được mức khác.',
  replacement: 'Ghi văn bản mới về họp trực tuyến. Bắt buộc với cấp dưới.',
  'replacement.share': 'Ghi tỷ lệ ở đây nghĩa là văn bản này thay Hướng dẫn 03-HD/TW.',
  'replacement.unconfirms': '{n} quy định sau giữ mức cũ, nhưng thành “chưa xác nhận”:',
  below: 'Đối với cấp dưới',
  'below.binding': 'Bắt buộc: cấp dưới không được nới lỏng',
  'below.help': 'Chỉ quy định bắt buộc mới tự chuyển đến máy chủ của cấp dưới.',
  'view.questions': '{n} câu hỏi cần cấp ủy quyết định',
  'view.legal': 'Mọi quy định: {n} chưa xác nhận',
  'view.technical': 'Mặc định kỹ thuật',
  technical: 'Các mục này không cần xác nhận. Chỉ ghi quyết định khi muốn đổi.',
  'question.unconfirmed': 'Chưa xác nhận. {basis}.',
  'question.source': 'Theo {source}.',
  'question.changed': 'Đã đổi, trước là {value}.',
  'question.coming': 'Đã ghi, áp dụng từ {day}: {value}.',
  'question.list': 'Gồm: {items}.',
  'question.items': '{n} việc…',
  'question.decided': 'Cấp ủy quyết định',
  'question.done': 'Xong',
  'questions.document': 'Một văn bản cho cả {n} câu',
  'questions.fixed': 'Xác nhận kèm {n} điều cố định',
  'questions.issuer': 'Của {body}',
  'questions.once': 'Bắt buộc với mọi chi bộ. Chỉ làm một lần; muốn đổi thì nhờ người quản trị.',
  'questions.summary': 'Giữ {kept} câu trả lời, đổi {changed}',
  'questions.recorded': 'Đã ghi văn bản {number}',
  'questions.scope': 'Chỉ xác nhận các câu trên. Buổi đã triệu tập theo quy định cũ.',
  'questions.confirm': 'Xác nhận cả {n} câu',
  'questions.print': 'In dự thảo',
  unmatched: 'Cấp ủy mà máy chủ khác có, ở đây chưa có',
  'unmatched.help':
    'Thêm cấp ủy cùng mã hoặc cùng tên thì chi bộ chưa xếp sẽ tự vào đó. Hoặc chuyển chi bộ bằng tay.',
  'unmatched.line': '{n} chi bộ của {peer}, đang thuộc {body}.',
} as const;

export const t = texts(rulings);

export const forRecord = texts({
  ...alsoPrinted,
  'questions.draft': 'Dự thảo nội dung quyết định về sinh hoạt chi bộ trực tuyến',
});
