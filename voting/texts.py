"""The library's sentences in Vietnamese and English; in Python, because it reads no file.

Logs hold the results, exclusions and measures, and verifiers compare them: never reword those.
"""

from voting.stored_english import recognise
from voting.translatable import choose_plurals, with_english

TEXTS = {
    "choice.approve": ("tán thành", "for"),
    "choice.disapprove": ("không tán thành", "against"),
    "choice.abstain": ("không có ý kiến", "abstain"),
    "ballot.wrong_purpose": (
        "Nội dung gửi lên không phải là phiếu biểu quyết.",
        "What was sent is not a ballot.",
    ),
    "ballot.wrong_installation": (
        "Phiếu này được lập cho một hệ thống khác.",
        "This ballot was made for another installation.",
    ),
    "ballot.wrong_session": (
        "Phiếu này thuộc một buổi họp khác.",
        "This ballot belongs to another session.",
    ),
    "ballot.wrong_motion": (
        "Phiếu này thuộc một nội dung biểu quyết khác.",
        "This ballot belongs to another motion.",
    ),
    "ballot.wrong_motion_text": (
        "Nội dung biểu quyết trên máy đồng chí khác với nội dung đang biểu quyết.",
        "The motion on your device differs from the one being voted on.",
    ),
    "ballot.wrong_rule_version": (
        "Phiếu được lập theo bộ quy định khác với nội dung đang biểu quyết.",
        "The ballot was made under other rules than the motion.",
    ),
    "ballot.choice_invalid": (
        "Lựa chọn trên phiếu không hợp lệ.",
        "The choice on the ballot is not valid.",
    ),
    "ballot.key_unknown": (
        "Thiết bị này chưa được xác nhận cho đồng chí trong buổi họp.",
        "This device is not certified for you in this session.",
    ),
    "ballot.key_revoked": (
        "Máy này đã ngừng dùng để biểu quyết.",
        "This device is no longer used for voting.",
    ),
    "ballot.signature_invalid": (
        "Chữ ký trên phiếu không đúng.",
        "The signature on the ballot is wrong.",
    ),
    "ballot.not_in_base": (
        "Đồng chí không thuộc diện biểu quyết nội dung này.",
        "You have no vote on this motion.",
    ),
    "ballot.motion_closed": (
        "Phiếu đến sau khi biểu quyết đã kết thúc nên không được tính.",
        "The ballot arrived after the vote closed, so it does not count.",
    ),
    "ballot.superseded": (
        "Phiếu này đã được thay bằng phiếu sau của đồng chí.",
        "Your later ballot has replaced this one.",
    ),
    "ballot.counter_not_higher": (
        "Phiếu này cũ hơn phiếu đã nhận của đồng chí.",
        "This ballot is older than the one received from you.",
    ),
    "ballot.previous_stale": (
        "Đồng chí đã gửi phiếu khác sau phiếu mà thiết bị này biết.",
        "You sent another ballot after the one that this device knows.",
    ),
    "ballot.previous_unknown": (
        "Hệ thống không có phiếu trước của đồng chí.",
        "The server does not have your previous ballot.",
    ),
    "ballot.history_differs": (
        "Nhật ký buổi họp không khớp với bản lưu trên máy.",
        "The session's log differs from the copy on this device.",
    ),
    "ballot.motion_not_seen": (
        "Phiếu được lập trước khi nội dung này được đưa ra biểu quyết.",
        "The ballot was made before this motion was put to the vote.",
    ),
    "hand.motion_closed": ("Biểu quyết đã kết thúc.", "The vote has closed."),
    "hand.choice_invalid": ("Lựa chọn không hợp lệ.", "The choice is not valid."),
    "hand.not_in_base": (
        "Người này không thuộc diện biểu quyết nội dung này.",
        "This person has no vote on this motion.",
    ),
    "hand.not_in_room": (
        "Chỉ ghi giơ tay cho người có mặt tại phòng họp.",
        "Hands are entered only for those in the meeting room.",
    ),
    "hand.voted_already": (
        "Người này đã tự biểu quyết trên thiết bị của mình.",
        "This person has already voted on their own device.",
    ),
    "online_bar.state_secret": (
        "Nội dung thuộc bí mật nhà nước không được đưa ra họp trực tuyến.",
        "State secrets may not be discussed online.",
    ),
    "online_bar.congress": (
        "Đại hội chi bộ không tổ chức trực tuyến.",
        "A cell's congress is not held online.",
    ),
    "online_bar.election": ("Bầu cử không tiến hành trực tuyến.", "Elections are not held online."),
    "online_bar.discipline": (
        "Xem xét kỷ luật đảng viên không tiến hành trực tuyến.",
        "Disciplinary cases are not heard online.",
    ),
    "online_bar.personnel": (
        "Công tác nhân sự không tiến hành trực tuyến.",
        "Personnel matters are not handled online.",
    ),
    "online_bar.secret_ballot": (
        "Nội dung này phải bỏ phiếu kín, không biểu quyết trực tuyến.",
        "This needs a secret ballot, and is not voted on online.",
    ),
    "exclusion.probationary": ("đảng viên dự bị, không biểu quyết", "probationary member, no vote"),
    "exclusion.temporary_here": (
        "đảng viên sinh hoạt tạm thời từ nơi khác đến",
        "temporary member from another cell",
    ),
    "exclusion.temporary_elsewhere": (
        "đang sinh hoạt tạm thời ở nơi khác",
        "temporarily with another cell",
    ),
    "exclusion.suspended": ("đang bị đình chỉ sinh hoạt", "suspended"),
    "exclusion.prosecuted": (
        "đang bị khởi tố, truy tố hoặc tạm giam",
        "charged, prosecuted or detained",
    ),
    "exclusion.exempt": ("được miễn công tác và sinh hoạt", "exempt from duties and sessions"),
    "exclusion.exempt_absent": (
        "được miễn công tác và sinh hoạt, không dự họp",
        "exempt from duties and sessions, not attending",
    ),
    "exclusion.excused_throughout": (
        "vắng suốt thời gian họp, có lý do được chấp nhận",
        "excused for the whole session",
    ),
    "exclusion.absent": ("không có mặt", "not present"),
    "circumstance.none": ("dự họp tập trung được", "can meet in one place"),
    "circumstance.abroad": ("ở nước ngoài", "abroad"),
    "circumstance.offices_in_several_provinces": (
        "đơn vị có bộ phận ở nhiều tỉnh, thành phố",
        "unit with offices in several provinces or cities",
    ),
    "circumstance.work_far_from_home": ("làm việc xa nơi cư trú", "works far from home"),
    "circumstance.student_summer_break": ("sinh viên đang nghỉ hè", "student on summer break"),
    "circumstance.armed_forces_duty": (
        "lực lượng vũ trang đang làm nhiệm vụ, không rời được vị trí",
        "on armed forces duty, cannot leave the post",
    ),
    "circumstance.health_duty": (
        "ngành y tế đang làm nhiệm vụ, không rời được vị trí",
        "on health service duty, cannot leave the post",
    ),
    "circumstance.forest_ranger_duty": (
        "kiểm lâm đang làm nhiệm vụ, không rời được vị trí",
        "on forest ranger duty, cannot leave the post",
    ),
    "circumstance.ship_sea_or_island": (
        "trên tàu quốc tế, công trình biển hoặc đảo",
        "on an international ship, offshore structure or island",
    ),
    "circumstance.epidemic": ("dịch bệnh", "epidemic"),
    "circumstance.disaster": ("thiên tai, thảm họa", "natural or other disaster"),
    "circumstance.emergency": ("tình huống khẩn cấp", "emergency"),
    "measure.length": ("Thời lượng so với quy định", "Length against the required length"),
    "measure.present": ("Tỷ lệ đảng viên dự họp", "Share of members attending"),
    "measure.papers": ("Tài liệu gửi trước đúng hạn", "Papers sent on time"),
    "measure.speakers": ("Tỷ lệ đảng viên phát biểu", "Share of members who spoke"),
    "measure.tasks": ("Hoàn thành việc đã giao", "Tasks completed"),
    "eligibility.met": (
        "{total} đảng viên, trừ {excluded} không tính, còn {base}; {count} không thể họp tập "
        "trung, cần {needed}: đủ điều kiện họp trực tuyến",
        "Members: {total}, less {excluded} not counted, leaves {base}; {count} cannot meet in one "
        "place, {needed} needed: eligible to meet online",
    ),
    "eligibility.unmet": (
        "{total} đảng viên, trừ {excluded} không tính, còn {base}; {count} không thể họp tập "
        "trung, cần {needed}: chưa đủ điều kiện",
        "Members: {total}, less {excluded} not counted, leaves {base}; {count} cannot meet in one "
        "place, {needed} needed: not eligible",
    ),
    "result.passed": (
        "{approve}/{base}, cần {needed}: thông qua",
        "{approve}/{base}, {needed} needed: passed",
    ),
    "result.rejected": (
        "{approve}/{base}, cần {needed}: không thông qua",
        "{approve}/{base}, {needed} needed: not passed",
    ),
    "result.classes": (
        "{decided}/{rows} đồng chí được xếp loại, cần {needed}/{base} phiếu",
        "{decided}/{rows} graded, {needed}/{base} votes needed",
    ),
    "result.election": (
        "{decided} đồng chí trúng cử (số cần bầu: {seats}), cần {needed}/{base} phiếu",
        "{decided} elected (seats: {seats}), {needed}/{base} votes needed",
    ),
    "result.tie": (
        "{decided} đồng chí trúng cử (số cần bầu: {seats}), cần {needed}/{base} phiếu; {tied} "
        "đồng chí bằng phiếu",
        "{decided} elected (seats: {seats}), {needed}/{base} votes needed; {tied} tied",
    ),
    "source.kept": (
        "giữ mức cũ, chưa đối chiếu với {source}",
        "earlier value kept, not compared with {source}",
    ),
}


def logged_text(table: str, text: str) -> str:
    """Makes a sentence of one table, such as a `result` that was read from a log, translatable."""
    return recognise(text, lambda: (TEXTS[code] for code in TEXTS if code.startswith(f"{table}.")))


def text_of(code: str, /, **params: object) -> str:
    vietnamese, english = TEXTS[code]
    english = choose_plurals(english, params)
    return with_english(vietnamese.format_map(params), english.format_map(params))
