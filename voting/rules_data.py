"""The main table of rules: every number and choice that a session needs, as dated entries.

The product's own choices are in rules_product, unanswered questions in rules_open.

Append only: to change a rule, give the old entry its last day and add a new one, so that old
sessions recount under the rules of their day. Where only the source document changed, a line of
rules_renewed does both.
"""

from datetime import date

from voting.rules_ballots import BALLOTS
from voting.rules_boxes import BOXES
from voting.rules_course import COURSE
from voting.rules_open import OPEN
from voting.rules_product import PRODUCT
from voting.rules_renewed import renewed
from voting.rules_roster import ROSTER
from voting.rules_telephone import TELEPHONE
from voting.ruleset import Confidence, Rule, dated

LABEL = "vn-chibo"

_SEEN = Confidence.SEEN
_REPORTED = Confidence.REPORTED
_MEMORY = Confidence.MEMORY
_INFERENCE = Confidence.INFERENCE
_DEFAULT = Confidence.DEFAULT

_STATUTES = date(2011, 1, 19)  # Điều lệ Đảng
_24QD = date(2021, 7, 30)
_69QD = date(2022, 7, 6)
_03HD = date(2022, 12, 27)
_190QD = date(2024, 10, 10)
_06HD = date(2025, 6, 9)
_42HD = date(2025, 10, 28)
_01HD = date(2026, 5, 19)
_PRODUCT = date(2022, 12, 27)  # our own defaults hold wherever 03-HD/TW does


def _decision(
    kind: str,
    threshold: tuple[str, str, Confidence, date],
    base: tuple[str, str, Confidence],
    ballot: tuple[str, str, Confidence],
    contents: tuple[str, ...],
    note_vi: str,
) -> tuple[Rule, ...]:
    """Builds a decision type's rules: majority, electorate, ballot form and subject matter.

    The last item of `threshold` is the day from which they apply.
    """
    majority, source, confidence, since = threshold
    electorate, base_source, base_confidence = base
    ballot_form, ballot_source, ballot_confidence = ballot
    key = f"decision.{kind}"
    return (
        dated(f"{key}.threshold", majority, source, confidence, since, note_vi),
        dated(f"{key}.base", electorate, base_source, base_confidence, since, note_vi),
        dated(f"{key}.ballot", ballot_form, ballot_source, ballot_confidence, since, note_vi),
        dated(f"{key}.contents", contents, "mặc định thận trọng", _DEFAULT, since, note_vi),
    )


_HALF = "more_than_half"
_TWO_THIRDS = "at_least_two_thirds"
_B = ("official", "24-QĐ/TW khoản 9.3.2", _SEEN)
_OPEN = ("open", "thẻ đảng viên hoặc giơ tay", _MEMORY)
_SECRET = ("secret", "bỏ phiếu; hiểu là kín", _MEMORY)

_ONLINE = (
    dated(
        "eligibility.threshold",
        _HALF,
        "03-HD/TW mục II.1.1",
        _SEEN,
        _03HD,
        "Tỷ lệ đảng viên không họp tập trung được; đúng một nửa là chưa đủ.",
    ),
    dated(
        "eligibility.counts_probationary",
        True,
        "03-HD/TW, chữ “số đảng viên”",
        _INFERENCE,
        _03HD,
        "Có tính đảng viên dự bị vào tổng số khi xét điều kiện họp trực tuyến không?",
    ),
    dated(
        "eligibility.counts_temporary_here",
        False,
        "208-QĐ/TW: tính ở nơi sinh hoạt chính thức",
        _INFERENCE,
        _03HD,
        "Có tính đảng viên từ nơi khác đến sinh hoạt tạm thời khi xét điều kiện họp trực tuyến "
        "không?",
    ),
    dated(
        "eligibility.special_nature",
        (
            "abroad",
            "offices_in_several_provinces",
            "work_far_from_home",
            "student_summer_break",
            "armed_forces_duty",
            "health_duty",
            "forest_ranger_duty",
            "ship_sea_or_island",
        ),
        "03-HD/TW mục II.1.1",
        _SEEN,
        _03HD,
        "Các trường hợp có tính chất đặc thù.",
    ),
    dated(
        "eligibility.special_circumstances",
        ("epidemic", "disaster", "emergency"),
        "03-HD/TW, đoạn chưa có nguyên văn",
        _MEMORY,
        _03HD,
        "Các trường hợp có hoàn cảnh đặc biệt; cần đối chiếu nguyên văn.",
    ),
    dated(
        "eligibility.party_group_min_members",
        50,
        "03-HD/TW mục II.1.2",
        _REPORTED,
        _03HD,
        "Số đảng viên ít nhất để chi bộ có tổ đảng được họp theo tổ.",
    ),
    dated(
        "eligibility.party_group_max_per_year",
        3,
        "03-HD/TW mục II.2",
        _REPORTED,
        _03HD,
        "Số lần tối đa trong năm họp theo tổ đảng thay cho toàn chi bộ.",
    ),
    dated(
        "online.authorisation_required",
        True,
        "chưa có nguyên văn",
        _MEMORY,
        _PRODUCT,
        "Họp trực tuyến có cần văn bản cho phép còn hiệu lực của cấp ủy cấp trên không?",
    ),
    dated(
        "online.barred_by_law",
        ("state_secret",),
        "Luật Bảo vệ bí mật nhà nước (117/2025/QH15, trước đó 29/2018/QH14)",
        _SEEN,
        _PRODUCT,
        "Nội dung mà pháp luật không cho đưa ra họp trực tuyến.",
    ),
    dated(
        "online.barred_contents",
        ("congress", "discipline", "election", "personnel"),
        "mặc định thận trọng; chưa thấy danh mục",
        _DEFAULT,
        _PRODUCT,
        "Nội dung không đưa ra họp trực tuyến.",
        adjustable=True,
    ),
    dated(
        "online.secret_ballot_allowed",
        False,
        "mặc định thận trọng",
        _DEFAULT,
        _PRODUCT,
        "Có được bỏ phiếu kín qua mạng không? Chưa thấy quy định nào cho phép.",
        adjustable=True,
    ),
    dated(
        "online.remote_vote_equal",
        True,
        "chưa có quy định riêng cho họp kết hợp",
        _INFERENCE,
        _PRODUCT,
        "Phiếu trực tuyến và phiếu tại phòng họp có giá trị như nhau không?",
    ),
)

_ELECTORATE = (
    dated(
        "cell.min_official_members",
        3,
        "Điều lệ Đảng điều 24.1",
        _SEEN,
        _STATUTES,
        "Số đảng viên chính thức ít nhất của một chi bộ.",
    ),
    dated(
        "attendance.barred",
        ("suspended", "prosecuted"),
        "24-QĐ/TW khoản 9.3.2 trừ khỏi tổng số; chưa thấy văn bản nói việc triệu tập",
        _INFERENCE,
        _24QD,
        "Những đồng chí không được triệu tập và không điểm danh.",
    ),
    dated(
        "base.exempt_present_counted",
        True,
        "24-QĐ/TW khoản 9.3.2; tài liệu ôn thi về 208-QĐ/TW nói khác",
        _REPORTED,
        _24QD,
        "Có tính đảng viên được miễn sinh hoạt mà vẫn dự họp và biểu quyết không?",
        adjustable=True,
    ),
    dated(
        "base.exempt_attends_until_left",
        True,
        "24-QĐ/TW khoản 9.3.2 trừ người được miễn không dự; chưa thấy nói về mất kết nối",
        _INFERENCE,
        _PRODUCT,
        "Đảng viên được miễn sinh hoạt đã điểm danh, sau đó mất kết nối hoặc được mời rời phòng "
        "họp, có còn được tính không?",
    ),
    dated(
        "base.clause_e_ordinary",
        False,
        "24-QĐ/TW khoản 9.3.2 (đ) nói “suốt thời gian đại hội”",
        _INFERENCE,
        _24QD,
        "Buổi sinh hoạt thường kỳ có trừ đảng viên chính thức vắng có lý do khỏi tổng số không?",
        adjustable=True,
    ),
    dated(
        "quorum.attendance_floor",
        None,
        "không thấy quy định cho sinh hoạt thường kỳ",
        _DEFAULT,
        _PRODUCT,
        "Tỷ lệ dự họp tối thiểu do cấp ủy đặt thêm, ví dụ 2/3; để trống là không đặt.",
        adjustable=True,
    ),
)

_DECISIONS = (
    *_decision(
        "ordinary",
        (_HALF, "Điều lệ Đảng điều 9.5", _SEEN, _24QD),
        _B,
        _OPEN,
        (),
        "Quyết định thông thường: hơn một nửa tổng số đảng viên chính thức tán thành.",
    ),
    *_decision(
        "resolution",
        (_HALF, "Điều lệ Đảng điều 9.5", _SEEN, _24QD),
        _B,
        _OPEN,
        (),
        "Nghị quyết: hơn một nửa tổng số đảng viên chính thức tán thành.",
    ),
    *_decision(
        "admit_member",
        (_TWO_THIRDS, "06-HD/TW khoản 3.6.b; Điều lệ Đảng điều 4", _REPORTED, _24QD),
        _B,
        _OPEN,
        (),
        "Đề nghị kết nạp: ít nhất hai phần ba số đảng viên chính thức đồng ý.",
    ),
    *_decision(
        "recognise_official",
        (_TWO_THIRDS, "Điều lệ Đảng điều 4, 5", _REPORTED, _24QD),
        _B,
        _OPEN,
        (),
        "Đề nghị công nhận đảng viên chính thức: ít nhất hai phần ba đồng ý.",
    ),
    *_decision(
        "strike_probationary",
        (_TWO_THIRDS, "01-HD/TW (19/5/2026)", _REPORTED, _01HD),
        _B,
        ("secret", "chưa thấy hình thức; mặc định thận trọng", _DEFAULT),
        ("personnel",),
        "Đề nghị xóa tên đảng viên dự bị: ít nhất hai phần ba đồng ý.",
    ),
    *_decision(
        "recognise_progress",
        (_TWO_THIRDS, "02-HD/BTCTW (2021)", _REPORTED, _24QD),
        ("official_not_exempt", "02-HD/BTCTW (2021)", _REPORTED),
        _SECRET,
        ("personnel",),
        "Công nhận sự tiến bộ của đảng viên thuộc diện sàng lọc: không tính đảng viên được miễn.",
    ),
    *_decision(
        "classify_member",
        (_HALF, "294-QĐ/TW khoản 9.3.2", _REPORTED, _24QD),
        _B,
        _SECRET,
        (),
        "Xếp loại đảng viên hằng năm, bằng phiếu.",
    ),
    *_decision(
        "discipline",
        (_HALF, "69-QĐ/TW điều 15", _SEEN, _69QD),
        _B,
        _SECRET,
        ("discipline",),
        "Khiển trách, cảnh cáo, cách chức: hơn một nửa số đảng viên chính thức.",
    ),
    *_decision(
        "expulsion",
        (_TWO_THIRDS, "69-QĐ/TW điều 15", _SEEN, _69QD),
        _B,
        _SECRET,
        ("discipline",),
        "Đề nghị khai trừ: ít nhất hai phần ba số đảng viên chính thức.",
    ),
    *_decision(
        "elect_presidium",
        (_HALF, "190-QĐ/TW điều 3", _REPORTED, _190QD),
        ("present", "chưa có nguyên văn", _MEMORY),
        ("open", "190-QĐ/TW điều 3", _REPORTED),
        (),
        "Bầu đoàn chủ tịch (hoặc chủ tịch), thư ký, ban kiểm phiếu: biểu quyết công khai.",
    ),
    *_decision(
        "elect_committee",
        (_HALF, "190-QĐ/TW điều 30", _SEEN, _190QD),
        ("election", "190-QĐ/TW điều 30", _SEEN),
        ("secret", "190-QĐ/TW điều 3", _SEEN),
        ("election",),
        "Bầu chi ủy, bí thư, phó bí thư, đại biểu: bỏ phiếu kín.",
    ),
)

_SESSION = (
    dated(
        "materials.lead_days",
        1,
        "42-HD/BTCTW",
        _SEEN,
        _42HD,
        "Thời gian ít nhất phải gửi tài liệu trước buổi họp.",
    ),
    dated(
        "report.deadline_days",
        2,
        "42-HD/BTCTW",
        _REPORTED,
        _42HD,
        "Thời hạn hoàn thành, ban hành và đăng tải văn bản sau buổi họp.",
    ),
    dated(
        "report.immediately",
        True,
        "tài liệu chuyên đề, mục 4.1",
        _SEEN,
        _PRODUCT,
        "Có gửi báo cáo kết quả cho cấp trên ngay sau buổi họp không?",
    ),
    dated(
        "session.regular_day",
        3,
        "Chỉ thị 50-CT/TW",
        _REPORTED,
        date(2025, 7, 23),
        "Ngày sinh hoạt thường kỳ, hoặc một ngày trong tuần đầu của tháng.",
    ),
    dated(
        "session.min_minutes",
        90,
        "42-HD/BTCTW",
        _SEEN,
        _42HD,
        "Thời gian ít nhất của buổi sinh hoạt thường kỳ; chi bộ nhỏ do cấp ủy quy định.",
        adjustable=True,
    ),
    dated(
        "session.min_minutes_with_theme",
        120,
        "42-HD/BTCTW",
        _SEEN,
        _42HD,
        "Thời gian ít nhất của buổi thường kỳ kết hợp chuyên đề.",
        adjustable=True,
    ),
    dated(
        "absence.unbroken_limit",
        3,
        "mẫu đánh giá của cấp ủy cơ sở",
        _REPORTED,
        _42HD,
        "Số lần vắng có lý do liên tiếp mà chi ủy cần lưu ý.",
    ),
    dated(
        "recording.required",
        True,
        "tài liệu chuyên đề, mục 4.1",
        _SEEN,
        _PRODUCT,
        "Có ghi âm, ghi hình toàn bộ buổi họp không?",
    ),
)

ENTRIES: tuple[Rule, ...] = (
    tuple(
        renewed(
            (*_ONLINE, *_ELECTORATE, *_DECISIONS, *BALLOTS, *_SESSION, *COURSE, *PRODUCT, *OPEN)
        )
    )
    + ROSTER
    + BOXES
    + TELEPHONE
)
