/** By act: the button, the headline of the bar, and what happens. */
export const acts: Record<string, { button: string; head: string; line: string }> = {
  open: {
    button: 'Khai mạc',
    head: 'Khai mạc buổi họp',
    line: 'Từ lúc này mọi việc được ghi vào nhật ký.',
  },
  name_secretary: {
    button: 'Cử thư ký',
    head: 'Cử thư ký buổi họp',
    line: 'Chọn một đồng chí ghi biên bản.',
  },
  start_roll_call: {
    button: 'Bắt đầu điểm danh',
    head: 'Điểm danh',
    line: 'Đồng chí dự trực tuyến bấm “Có mặt” trên máy mình; thư ký ghi đồng chí tại phòng.',
  },
  cast_ballot: {
    button: 'Biểu quyết',
    head: 'Mời đồng chí biểu quyết',
    line: '{rule}',
  },
  change_ballot: {
    button: 'Đổi ý kiến',
    head: 'Đồng chí đã biểu quyết',
    line: 'Được đổi ý kiến cho đến khi chủ trì kết thúc biểu quyết.',
  },
  check_in: { button: 'Có mặt', head: 'Điểm danh', line: 'Bấm một lần để ghi có mặt.' },
  check_in_online: {
    button: 'Tôi có mặt trực tuyến',
    head: 'Điểm danh',
    line: 'Đồng chí dự ở đâu?',
  },
  check_in_to_room: { button: 'Tôi ở phòng họp', head: 'Điểm danh', line: 'Đồng chí dự ở đâu?' },
  own_check_in: { button: 'Tôi có mặt', head: 'Điểm danh', line: 'Đồng chí chưa điểm danh.' },
  finish_roll_call: {
    button: 'Xong điểm danh',
    head: 'Kết thúc điểm danh',
    line: 'Tổng số: có mặt {present}, vắng {absent}. {unexcused_line} Ai đến sau vẫn được ghi.',
  },
  approve_agenda: {
    button: 'Thông qua chương trình',
    head: 'Thông qua chương trình {items} mục',
    line: 'Hỏi ý kiến hội nghị; không ai có ý kiến khác thì bấm.',
  },
  start_item: {
    button: 'Vào mục {number}',
    head: 'Mục {number}. {title}',
    line: 'Dự kiến {minutes} phút.',
  },
  next_item: { button: 'Sang mục {number}', head: 'Mục {number}. {title}', line: '' },
  conclude_item: {
    button: 'Kết luận mục {number}',
    head: 'Kết luận mục {number}',
    line: 'Ghi kết luận vào biên bản và kết thúc mục này.',
  },
  finish_item: {
    button: 'Xong mục {number}',
    head: 'Kết thúc mục {number}',
    line: 'Khi cần vẫn quay lại được.',
  },
  postpone_item: {
    button: 'Chuyển mục {number} xuống sau',
    head: 'Chuyển mục {number} xuống sau',
    line: 'Mục này chuyển xuống dưới, kèm lý do.',
  },
  admit_guest: {
    button: 'Mời khách vào',
    head: 'Khách {name} đang chờ dự mục {number}',
    line: '{organisation}',
  },
  give_floor: {
    button: 'Mời đồng chí {given}',
    head: 'Đến lượt đồng chí {name}',
    line: 'Đồng hồ bắt đầu tính giờ phát biểu.',
  },
  give_guest_floor: {
    button: 'Mời khách {given}',
    head: 'Khách mời {guest} đang chờ phát biểu',
    line: 'Đồng hồ bắt đầu tính giờ phát biểu.',
  },
  end_floor: {
    button: 'Kết thúc lượt',
    head: 'Kết thúc lượt phát biểu',
    line: 'Máy của đồng chí ấy tự tắt tiếng.',
  },
  state_resolution: {
    button: 'Nêu nghị quyết và biểu quyết',
    head: 'Mục {number} chưa có dự thảo nghị quyết',
    line: 'Viết rõ hội nghị quyết nghị điều gì, hoặc chờ thư ký soạn dự thảo.',
  },
  propose_motion: {
    button: 'Nêu nội dung biểu quyết',
    head: 'Nêu nội dung biểu quyết mục {number}',
    line: 'Viết đúng nội dung sẽ đưa ra biểu quyết.',
  },
  propose_matter: {
    button: 'Bầu cử, xét đảng viên',
    head: 'Nêu rõ việc gì, về đồng chí nào',
    line: 'Bầu cử, xếp loại, kỷ luật, hoặc chuyển sang bỏ phiếu kín.',
  },
  propose_board: {
    button: 'Bầu ban kiểm phiếu',
    head: 'Bầu ban kiểm phiếu trước khi bỏ phiếu',
    line: 'Ít nhất hai đồng chí, nên là ba; mỗi người có máy riêng.',
  },
  propose_nominate: {
    button: 'Ứng cử, đề cử thêm',
    head: 'Ứng cử, đề cử thêm',
    line: 'Hội nghị biểu quyết về từng đồng chí.',
  },
  propose_withdraw: {
    button: 'Rút tên',
    head: 'Rút tên',
    line: 'Hội nghị biểu quyết về từng đồng chí.',
  },
  propose_second_round: {
    button: 'Xin ý kiến về vòng tiếp theo',
    head: 'Còn phần chưa có kết quả',
    line: 'Hội nghị quyết định có tiến hành thêm một vòng hay không.',
  },
  propose_secretary: {
    button: 'Bầu bí thư',
    head: 'Đại hội chưa bầu bí thư',
    line: 'Bầu trong số chi ủy viên vừa trúng cử. Sau đó bầu phó bí thư, nếu cần.',
  },
  open_paper: {
    button: 'Phát phiếu',
    head: 'Bắt đầu bỏ phiếu kín mục {number}',
    line: 'Ban kiểm phiếu phát phiếu giấy tại phòng họp. Sau đó không đổi danh sách được nữa.',
  },
  repeat_paper: {
    button: 'Phát phiếu lại',
    head: 'Bỏ phiếu kín lại mục {number}',
    line: 'Phiếu lần trước không còn giá trị. Ban kiểm phiếu phát phiếu mới.',
  },
  close_paper: {
    button: 'Đã thu xong phiếu',
    head: 'Thu phiếu',
    line: 'Khi mọi phiếu đã vào hòm, ban kiểm phiếu đếm và nhập số trên máy của mình.',
  },
  announce_paper: {
    button: 'Công bố kết quả',
    head: 'Công bố kết quả kiểm phiếu',
    line: 'Ban kiểm phiếu đọc biên bản. Không ai đề nghị xem lại thì công bố.',
  },
  paper_instead: {
    button: 'Dùng phiếu giấy',
    head: 'Bỏ phiếu kín bằng phiếu giấy',
    line: 'Chỉ đồng chí ở phòng họp nhận phiếu; không ai bỏ phiếu trên máy. Sau đó không đổi danh sách được nữa.',
  },
  request_box: {
    button: 'Bỏ phiếu trên máy',
    head: 'Chọn cách bỏ phiếu kín',
    line: 'Mọi người dùng cùng một cách. Trên máy thì đồng chí ở xa cũng bỏ phiếu được.',
  },
  rekey_box: {
    button: 'Chuẩn bị lại hòm phiếu',
    head: 'Chuẩn bị lại hòm phiếu',
    line: 'Dùng khi một đồng chí trong ban kiểm phiếu đổi máy.',
  },
  open_box: {
    button: 'Bắt đầu bỏ phiếu',
    head: 'Bỏ phiếu kín mục {number}',
    line: 'Đọc nội dung phiếu cho hội nghị nghe. Bắt đầu rồi thì không sửa được.',
  },
  repeat_box: {
    button: 'Bỏ phiếu lại',
    head: 'Bỏ phiếu kín lại mục {number}',
    line: 'Phiếu lần trước không còn giá trị. Mọi đồng chí bỏ phiếu lại từ đầu.',
  },
  mark_slip: {
    button: 'Bỏ phiếu kín',
    head: 'Mời đồng chí bỏ phiếu',
    line: 'Hình và tiếng của đồng chí tạm dừng trong lúc ghi phiếu.',
  },
  change_slip: {
    button: 'Đổi phiếu của tôi',
    head: 'Đồng chí đã bỏ phiếu kín',
    line: 'Phiếu gửi sau thay cho phiếu trước.',
  },
  close_box: {
    button: 'Kết thúc bỏ phiếu',
    head: 'Kết thúc bỏ phiếu',
    line: '{not_voted_line}',
  },
  announce_box: {
    button: 'Công bố kết quả',
    head: 'Công bố kết quả kiểm phiếu',
    line: 'Hỏi có máy nào báo thiếu phiếu không. Không ai đề nghị xem lại thì công bố.',
  },
  open_vote: {
    button: 'Bắt đầu biểu quyết',
    head: 'Biểu quyết mục {number}',
    line: '{rule}',
  },
  put_draft: {
    button: 'Bắt đầu biểu quyết',
    head: 'Biểu quyết bản số {version}',
    line: 'Hội nghị thông qua bản nào thì ký đúng bản ấy. Cần {needed}/{base} tán thành.',
  },
  put_group_draft: {
    button: 'Bắt đầu biểu quyết',
    head: 'Biểu quyết bản số {version}',
    line: 'Đây là ý kiến của tổ, chưa phải nghị quyết. Cần {needed}/{base} tán thành.',
  },
  board_for_paper: {
    button: 'Bầu ban kiểm phiếu giấy',
    head: 'Bầu ban kiểm phiếu tại phòng họp',
    line: 'Phiếu giấy cần ít nhất hai đồng chí kiểm phiếu đang ở phòng họp.',
  },
  board_for_devices: {
    button: 'Bầu ban kiểm phiếu trên máy',
    head: 'Bầu ban kiểm phiếu có máy riêng',
    line: 'Bỏ phiếu trên máy cần ít nhất hai đồng chí kiểm phiếu, mỗi người một máy.',
  },
  board_lacks_devices: {
    button: 'Bầu lại ban kiểm phiếu',
    head: 'Ban kiểm phiếu chưa đủ hai máy riêng',
    line: 'Chưa vào họp bằng máy riêng: {names}. Không dùng chung một máy được. Mời đồng chí chờ, hoặc cho bầu lại.',
  },
  secret_draft: {
    button: 'Đề nghị bỏ phiếu kín',
    head: 'Đề nghị bỏ phiếu kín về bản số {version}',
    line: 'Hội nghị biểu quyết công khai trước về việc có dùng phiếu kín không.',
  },
  settle_task: {
    button: 'Xem lại việc giao',
    head: 'Việc giao còn đúng không?',
    line: 'Cần xác nhận trước khi biểu quyết: “{words}”',
  },
  edit_draft: { button: 'Sửa tiếp', head: 'Sửa dự thảo', line: 'Mỗi lần lưu là một bản mới.' },
  take_amendment: {
    button: 'Tiếp thu',
    head: 'Đồng chí {name} đề nghị {action} {place}',
    line: 'Còn ý kiến khác nhau thì biểu quyết riêng.',
  },
  set_aside_amendment: {
    button: 'Không tiếp thu',
    head: 'Đề nghị của đồng chí {name} về {place}',
    line: 'Dự thảo không đổi theo đề nghị này.',
  },
  put_amendment: {
    button: 'Biểu quyết riêng',
    head: 'Biểu quyết đề nghị của đồng chí {name}',
    line: 'Chỉ biểu quyết về {place}.',
  },
  timed_vote: {
    button: 'Biểu quyết, chọn thời gian',
    head: 'Biểu quyết mục {number}',
    line: 'Dùng khi hội nghị cần nhiều thời gian hơn thường lệ.',
  },
  mute_camera: {
    button: 'Tắt hình của {name}',
    head: 'Tắt hình của {name}',
    line: 'Đồng chí ấy tự bật lại được bất cứ lúc nào.',
  },
  mute_microphone: {
    button: 'Tắt tiếng của {name}',
    head: 'Tắt tiếng của {name}',
    line: 'Đồng chí ấy tự bật lại được bất cứ lúc nào.',
  },
  extend_vote: {
    button: 'Thêm 1 phút',
    head: 'Thêm 1 phút',
    line: 'Đồng chí chưa biểu quyết có thêm thời gian.',
  },
  await_voters: {
    button: 'Thêm 1 phút',
    head: '{n} đồng chí chưa biểu quyết được có thể làm đổi kết quả',
    line: 'Xin chờ thêm, hoặc hủy rồi biểu quyết lại sau. Kết thúc bây giờ thì nội dung không được thông qua.',
  },
  close_vote: {
    button: 'Kết thúc biểu quyết',
    head: 'Kết thúc biểu quyết',
    line: '{not_voted_line}',
  },
  close_and_announce: {
    button: 'Kết thúc và công bố',
    head: 'Kết thúc biểu quyết và công bố kết quả',
    line: '{not_voted_line} Không ai đề nghị xem lại thì bấm.',
  },
  announce: {
    button: 'Công bố kết quả',
    head: 'Công bố: {arithmetic}',
    line: 'Đọc từng tên và ý kiến. Không ai đề nghị xem lại thì công bố.',
  },
  announce_objected: {
    button: 'Công bố kết quả',
    head: 'Công bố: {arithmetic}',
    line: 'Có {objections} đề nghị xem lại. Xem lại với đồng chí ấy; nếu sai thì hủy và biểu quyết lại.',
  },
  void_vote: {
    button: 'Hủy lần biểu quyết',
    head: 'Hủy lần biểu quyết này',
    line: 'Kết quả lần này không có giá trị; nhật ký ghi lý do.',
  },
  repeat_vote: {
    button: 'Biểu quyết lại',
    head: 'Biểu quyết lại nội dung đã hủy',
    line: 'Mọi đồng chí biểu quyết lại từ đầu.',
  },
  recess: {
    button: 'Nghỉ giải lao',
    head: 'Nghỉ giải lao',
    line: 'Trong lúc nghỉ không bàn, không biểu quyết.',
  },
  allow_chat: { button: 'Cho phép nhắn tin', head: 'Cho phép nhắn tin', line: '' },
  forbid_chat: { button: 'Tắt nhắn tin', head: 'Tắt nhắn tin', line: '' },
  previous_item: { button: 'Quay lại mục trước', head: 'Quay lại mục {number}', line: '' },
  resume: { button: 'Họp tiếp', head: 'Họp tiếp', line: 'Trở lại đúng chỗ đã dừng.' },
  conclude: {
    button: 'Ghi kết luận',
    head: 'Kết luận buổi họp',
    line: 'Tóm tắt, giao việc và kết luận của chủ trì.',
  },
  skip_conclusion: {
    button: 'Đọc biên bản',
    head: 'Đã xong chương trình',
    line: 'Tiếp theo, thư ký đọc biên bản. Nếu cần, ghi kết luận trước.',
  },
  note_dues: { button: 'Ghi đảng phí vào biên bản', head: 'Đọc tại buổi họp', line: '{text}' },
  review_task: { button: 'Kiểm điểm việc này', head: 'Còn {count} việc kỳ trước', line: '{text}' },
  claim_score: {
    button: 'Chấm điểm',
    head: 'Chấm điểm buổi họp',
    line: 'Giao việc xong thì hội nghị tự chấm điểm.',
  },
  claim_score_again: {
    button: 'Chấm lại',
    head: 'Điểm đã thay đổi từ lúc chấm',
    line: 'Nhật ký có số liệu mới. Mời đồng chí xem lại rồi ghi.',
  },
  agree_score: {
    button: 'Thông qua {total} điểm',
    head: 'Hội nghị thông qua điểm',
    line: 'Hỏi ý kiến hội nghị; không ai có ý kiến khác thì bấm.',
  },
  read_minutes: {
    button: 'Đọc biên bản',
    head: 'Thư ký đọc biên bản',
    line: 'Mọi người thấy cùng một bản trên máy mình.',
  },
  read_again: {
    button: 'Đọc biên bản',
    head: 'Cần đọc lại biên bản',
    line: 'Biên bản vừa được sửa, hoặc lúc đọc chưa đủ người. Hội nghị còn thấy bản đã đọc.',
  },
  agree_minutes: {
    button: 'Hội nghị thông qua biên bản',
    head: 'Hội nghị thông qua biên bản',
    line: 'Bản vừa đọc được lưu nguyên văn.',
  },
  close: {
    button: 'Bế mạc',
    head: 'Bế mạc buổi họp',
    line: 'Niêm phong nhật ký, lập biên bản, gửi báo cáo cho cấp trên.',
  },
  adjourn: {
    button: 'Hoãn sang ngày khác',
    head: 'Hoãn buổi họp sang ngày khác',
    line: 'Buổi họp dừng ở đây; nhật ký ghi lý do và ngày họp lại.',
  },
  abandon: {
    button: 'Dừng hẳn buổi họp',
    head: 'Dừng buổi họp',
    line: 'Buổi họp kết thúc mà không bế mạc. Kết quả đã công bố giữ nguyên.',
  },
  end_leaderless: {
    button: 'Kết thúc buổi họp',
    head: 'Kết thúc buổi họp không có người chủ trì',
    line: 'Không ra nghị quyết. Kết quả đã công bố giữ nguyên.',
  },
  close_leaderless: {
    button: 'Bế mạc',
    head: 'Bế mạc khi không còn người chủ trì',
    line: 'Biên bản đã thông qua và kết quả đã công bố giữ nguyên.',
  },
  mark_absent: {
    button: 'Ghi vắng có lý do',
    head: 'Ghi vắng có lý do: {name}',
    line: 'Lý do được ghi vào nhật ký và biên bản.',
  },
  mark_in_room: {
    button: 'Ghi có mặt tại phòng',
    head: 'Ghi có mặt tại phòng: {name}',
    line: 'Đồng chí ấy đang ở phòng họp.',
  },
  vouch: {
    button: 'Xác nhận',
    head: 'Xác nhận đã thấy mặt, nghe tiếng {name}',
    line: 'Chủ trì và thư ký cùng bấm; biên bản ghi rõ.',
  },
  admit_call: {
    button: 'Mời người gọi vào',
    head: 'Có người gọi bằng mã của {name}',
    line: 'Người gọi sẽ nghe được buổi họp, nhưng chưa được điểm danh.',
  },
  vouch_call: {
    button: 'Xác nhận đúng giọng',
    head: 'Người gọi có đúng là {name}?',
    line: 'Chủ trì và thư ký cùng xác nhận; để lâu, cuộc gọi tự ngắt.',
  },
  end_call: {
    button: 'Ngắt cuộc gọi',
    head: 'Ngắt cuộc gọi dùng mã của {name}',
    line: 'Nếu người gọi là người lạ, bí thư cần cấp mã mới.',
  },
  resume_telephones: {
    button: 'Cho điện thoại nghe lại',
    head: 'Điện thoại đang giữ máy',
    line: 'Người gọi sẽ lại nghe được buổi họp.',
  },
  remove: {
    button: 'Mời rời phòng họp',
    head: 'Mời đồng chí {name} rời phòng họp',
    line: 'Đồng chí ấy chỉ vào lại được khi chủ trì mời.',
  },
  readmit: {
    button: 'Mời vào lại',
    head: 'Mời vào họp lại',
    line: 'Biên bản ghi cả lúc rời và lúc vào lại.',
  },
  reopen_item: {
    button: 'Quay lại mục {number}',
    head: 'Quay lại mục {number}',
    line: 'Kết quả đã công bố giữ nguyên.',
  },
  add_item: {
    button: 'Bổ sung mục',
    head: 'Bổ sung mục vào chương trình',
    line: 'Hỏi ý kiến hội nghị trước.',
  },
  note_standing: {
    button: 'Ghi đồng chí bị đình chỉ',
    head: 'Ghi đồng chí không dự họp được nữa',
    line: 'Bị đình chỉ sinh hoạt, khởi tố, truy tố hoặc tạm giam từ khi triệu tập. Từ lúc ghi, đồng chí ấy không dự và không được tính.',
  },
  note_standing_wrong: {
    button: 'Được dự họp lại',
    head: 'Ghi nhầm: đồng chí {name} vẫn được dự họp',
    line: 'Đồng chí ấy vào họp và điểm danh lại. Nhật ký và biên bản giữ cả hai lần ghi.',
  },
  ask_chair: {
    button: 'Hỏi chủ trì',
    head: 'Hỏi chủ trì còn điều hành không',
    line: 'Dùng khi chủ trì rời máy. Nếu không trả lời, bí thư hoặc phó bí thư được nhận chủ trì.',
  },
  take_chair: {
    button: 'Nhận chủ trì',
    head: 'Nhận chủ trì thay',
    line: 'Chủ trì không còn ở máy. Nhật ký ghi đồng chí chủ trì từ lúc này.',
  },
  hand_chair: {
    button: 'Giao quyền chủ trì',
    head: 'Giao quyền chủ trì',
    line: 'Đồng chí được giao chủ trì từ lúc này.',
  },
};
