"""Rule entries for questions that no document answers: our cautious answer, and the behaviour
before the entry existed.

Append only, as rules_data.
"""

from dataclasses import replace
from datetime import date

from voting.ruleset import Confidence, Rule, RuleValue, dated

_SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds


def _question(key: str, value: RuleValue, before: RuleValue, note_vi: str) -> tuple[Rule, Rule]:
    """Builds an adjustable rule, and its variant for older logs that lack it."""
    source = "chưa thấy quy định; mặc định thận trọng"
    default = Confidence.DEFAULT
    rule = dated(key, value, source, default, _SINCE, note_vi, adjustable=True)
    return rule, replace(rule, value=before, source="cách làm khi chưa ghi thành quy định")


_QUESTIONS = (
    _question(
        "base.exempt_silent_counted",
        True,
        True,
        "Đảng viên được miễn sinh hoạt dự họp mà không biểu quyết: có còn được tính vào tổng số "
        "không?",
    ),
    _question(
        "cell.min_counts_barred",
        False,
        True,
        "Khi xét chi bộ có đủ đảng viên chính thức để quyết định, có tính đồng chí bị đình chỉ "
        "sinh hoạt, bị khởi tố, truy tố hoặc tạm giam không?",
    ),
    _question(
        "eligibility.student_break_months",
        ("6", "7", "8"),
        tuple(str(month) for month in range(1, 13)),
        "Các tháng mà sinh viên nghỉ hè được tính là không họp tập trung được.",
    ),
    _question(
        "quorum.roll_call_half",
        True,
        True,
        "Có phải quá nửa số được biểu quyết có mặt thì mới kết thúc điểm danh được không?",
    ),
)

OPEN: tuple[Rule, ...] = tuple(rule for rule, _ in _QUESTIONS)
BEFORE: tuple[Rule, ...] = tuple(before for _, before in _QUESTIONS)
