"""Kinds of session and the cell's calendar, as dated entries. Append only.

No session was held by any of them before they were written down, so no log misses them.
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

COURSE: tuple[Rule, ...] = _KINDS
