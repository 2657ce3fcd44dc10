/** Members' questions and opinions, to the secretary and to the upper committee. */
export const opinions = {
  title: 'Hỏi, góp ý',
  write: 'Câu hỏi hoặc ý kiến gửi bí thư',
  who: 'Chỉ bí thư và phó bí thư đọc được, kèm tên đồng chí. Xóa sau một năm kể từ khi trả lời.',
  send: 'Gửi bí thư',
  done: 'Đã gửi. Câu trả lời sẽ hiện ở trang này.',
  own: 'Đồng chí đã gửi',
  doubted: 'Chưa chắc do đồng chí gửi',
  'doubted.why':
    'Máy gửi nay đã bị thu hồi hoặc đang chờ cán bộ xem. Cán bộ cũng được báo như vậy.',
  sent: 'Gửi ngày {day}',
  waits: 'Đang chờ trả lời',
  answered: '{name} trả lời ngày {day}',
  above: 'Gửi thẳng cấp trên',
  'above.how': 'Viết ở trang riêng của cấp trên; chi bộ không biết đồng chí đã gửi.',

  'leader.title': 'Ý kiến của đảng viên',
  'leader.who': 'Chỉ người gửi, bí thư và phó bí thư đọc được. Xóa sau một năm kể từ khi trả lời.',
  'leader.none': 'Không có ý kiến nào chờ trả lời.',
  'leader.earlier': 'Đã trả lời',
  answer: 'Trả lời',
  'answer.text': 'Câu trả lời',
  'answer.hint': 'Gửi rồi không sửa được.',
  'answer.send': 'Gửi trả lời',
  'answer.done': 'Đã gửi trả lời.',
  close: 'Đóng',

  'committee.title': 'Hỏi, góp ý với cấp trên',
  'committee.write': 'Câu hỏi hoặc ý kiến',
  'committee.who':
    'Cán bộ theo dõi chi bộ đọc được, kèm tên đồng chí. Hệ thống không báo cho chi bộ. Xóa sau một năm kể từ khi trả lời.',
  'committee.send': 'Gửi cấp trên',
  'committee.device': 'Ai dùng máy này cũng mở được trang này.',
  'committee.link': 'Ai có liên kết này cũng mở được trang này.',
  'committee.which': 'Đồng chí là',
  stranger:
    'Máy này chưa đăng ký với cấp trên: mời đồng chí gặp cán bộ cấp trên để nhận mã đăng ký.',
  expired: 'Liên kết này không đúng hoặc đã hết hạn. Mời đồng chí xin liên kết mới.',
  contact: 'Số điện thoại hoặc e-mail',
  'contact.title': 'Đã báo số điện thoại, e-mail cho cán bộ?',
  'contact.send': 'Nhận liên kết',
  'contact.done':
    'Nếu cán bộ đã ghi số hoặc địa chỉ này, đồng chí sẽ nhận được liên kết. Mỗi ngày chỉ gửi được vài lần.',

  'officer.who':
    'Chỉ cán bộ theo dõi chi bộ đọc được; mỗi lần mở đều ghi vào nhật ký truy cập. Không chuyển tên người gửi cho chi bộ.',
  'officer.task': 'Ý kiến của đảng viên, gửi ngày {day}',
  'officer.open': 'Đọc',
  'way.device': 'Gửi từ máy đã đăng ký.',
  'way.doubted_device':
    'Chưa chắc do đồng chí này gửi: máy nay đã bị thu hồi hoặc đang chờ cán bộ xem.',
  'way.verified_contact': 'Gửi qua liên kết tới số điện thoại hoặc e-mail mà cán bộ đã ghi.',
} as const;
