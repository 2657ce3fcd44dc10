"""Dated rules on new members' probation and on non-working days. Append only.

These rules do not govern sessions, so a log may lack them.
"""

from datetime import date

from voting.ruleset import Confidence, Rule, dated

SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds

ROSTER: tuple[Rule, ...] = (
    dated(
        "probation.months",
        12,
        "Điều lệ Đảng điều 5.1",
        Confidence.REPORTED,
        SINCE,
        "Thời kỳ dự bị, tính từ ngày chi bộ tổ chức lễ kết nạp.",
    ),
    dated(
        "probation.remind_days",
        45,
        "thiết kế của hệ thống",
        Confidence.DEFAULT,
        SINCE,
        "Nhắc bí thư, phó bí thư bấy nhiêu ngày trước khi một đảng viên hết thời kỳ dự bị.",
        adjustable=True,
    ),
    dated(
        "session.added_days_off",
        "",
        "Bộ luật Lao động 2019 điều 112; lịch nghỉ do Chính phủ công bố hằng năm",
        Confidence.DEFAULT,
        SINCE,
        "Những ngày nghỉ mà lịch lễ, Tết có sẵn còn thiếu, như ngày nghỉ hoán đổi của từng năm.",
        adjustable=True,
    ),
)
