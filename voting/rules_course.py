"""Dated rules on kinds of session, session scoring and the cell's calendar. Append only.

No session depended on these rules before they were added, so older logs need no other values.
"""

from datetime import date

from voting.ruleset import Confidence, Rule, RuleValue, dated

_SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds


def _cautious(key: str, value: RuleValue, note_vi: str, adjustable: bool = True) -> Rule:
    source = "chưa thấy quy định; mặc định thận trọng"
    return dated(key, value, source, Confidence.DEFAULT, _SINCE, note_vi, adjustable)


_KINDS = (
    _cautious(
        "quorum.of_summoned",
        None,
        "Tỷ lệ số được triệu tập phải dự buổi thường kỳ, chuyên đề hoặc bất thường.",
        adjustable=False,
    ),
    dated(
        "kind.congress.quorum",
        "2/3",
        "Điều lệ Đảng điều 11.5",
        Confidence.MEMORY,
        _SINCE,
        "Tỷ lệ số đảng viên được triệu tập phải dự thì đại hội mới hợp lệ.",
    ),
    _cautious("kind.committee.quorum", "2/3", "Tỷ lệ chi ủy viên phải dự buổi họp chi ủy."),
    _cautious(
        "kind.group.quorum",
        None,
        "Tỷ lệ đảng viên của tổ phải dự buổi họp tổ đảng, ngoài mức quá nửa.",
    ),
    _cautious(
        "kind.group.votes_added",
        False,
        "Có cộng phiếu của các tổ đảng trong một đợt sinh hoạt, khi cùng một văn bản, không?",
    ),
    _cautious(
        "kind.part_min_members",
        2,
        "Số đảng viên chính thức ít nhất của buổi họp chi ủy hoặc tổ đảng.",
    ),
    _cautious(
        "kind.part_decisions",
        ("ordinary",),
        "Những việc mà chi ủy hoặc tổ đảng được biểu quyết; việc khác do cả chi bộ quyết định.",
        adjustable=False,
    ),
)

_42HD = date(2025, 10, 28)


def _local(key: str, value: str, note_vi: str) -> Rule:
    """Builds an adjustable scoring rule, whose default follows one ward committee's form."""
    source = "khung của 42-HD/BTCTW; chi tiết theo mẫu của một đảng ủy phường"
    note = f"Chấm điểm: {note_vi}"
    return dated(f"score.{key}", value, source, Confidence.DEFAULT, _42HD, note, adjustable=True)


def _grade(name: str, least: int, name_vi: str) -> Rule:
    note = f"Chấm điểm: số điểm ít nhất để xếp loại {name_vi}."
    return dated(f"score.grade.{name}", least, "42-HD/BTCTW", Confidence.REPORTED, _42HD, note)


_SCORE = (
    _local("scale.length", "100: 5; 83: 4; 66: 3; 50: 2; 0: 1", "thời lượng so với quy định."),
    _local(
        "scale.present",
        "90: 4; 75: 3; 65: 2; 0: 1",
        "tỷ lệ dự họp; có đồng chí vắng không lý do thì lấy mức thấp nhất.",
    ),
    _local("scale.papers", "100: 2; 0: 0", "tỷ lệ tài liệu gửi trước đúng hạn."),
    _local("scale.speakers", "51: 5; 40: 4; 30: 3; 0: 2", "tỷ lệ đảng viên phát biểu."),
    _local(
        "scale.tasks",
        "90: 30; 80: 27; 70: 24; 60: 20; 50: 15; 0: 10",
        "tỷ lệ việc đến hạn đã hoàn thành.",
    ),
    _local("criteria.attendance", "Không ai vắng quá 3 lần liên tiếp: 1", "tiêu chí về dự họp."),
    _local(
        "criteria.preparation",
        "Chuẩn bị nội dung: 3; Định hướng thảo luận, dự thảo nghị quyết: 2; "
        "Chi ủy họp trước, có biên bản: 2; Thông báo triệu tập: 1",
        "tiêu chí về chuẩn bị.",
    ),
    _local(
        "criteria.conduct",
        "Đủ nội dung, đúng trình tự: 25; Điều hành của chủ trì: 10",
        "tiêu chí về tổ chức sinh hoạt.",
    ),
    _local(
        "criteria.principles",
        "Tập trung dân chủ, tự phê bình và phê bình: 5",
        "tiêu chí về nguyên tắc tổ chức.",
    ),
    _local(
        "criteria.closing",
        "Kết luận rõ: 2; Giao việc, thông qua biên bản: 2; Đăng tải văn bản đúng hạn: 1",
        "tiêu chí về kết thúc.",
    ),
    _grade("good", 90, "Tốt"),
    _grade("fair", 70, "Khá"),
    _grade("average", 50, "Trung bình"),
)

_CALENDAR = (
    dated(
        "session.last_regular_day",
        7,
        "Chỉ thị 50-CT/TW, chữ “tuần đầu của tháng”",
        Confidence.INFERENCE,
        date(2025, 7, 23),
        "Ngày muộn nhất để sinh hoạt thường kỳ khi trùng ngày nghỉ hoặc có lý do đặc biệt.",
        adjustable=True,
    ),
    dated(
        "session.thematic_per_quarter",
        1,
        "42-HD/BTCTW",
        Confidence.REPORTED,
        _42HD,
        "Số lần sinh hoạt chuyên đề ít nhất trong một quý.",
    ),
    dated(
        "absence.months_per_year",
        3,
        "Điều lệ Đảng điều 8",
        Confidence.REPORTED,
        _SINCE,
        "Số tháng bỏ sinh hoạt không lý do trong năm mà chi bộ phải xem xét.",
    ),
)

COURSE: tuple[Rule, ...] = (*_KINDS, *_SCORE, *_CALENDAR)
