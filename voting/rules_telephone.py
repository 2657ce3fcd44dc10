"""The rules of attending by telephone. Append only, as rules_data."""

from datetime import date

from voting.ruleset import Confidence, Rule, dated

_SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds
_SOURCE = "chưa thấy quy định; mặc định thận trọng"

TELEPHONE: tuple[Rule, ...] = (
    dated(
        "telephone.allowed",
        False,
        _SOURCE,
        Confidence.DEFAULT,
        _SINCE,
        "Có cho dự họp qua cuộc gọi điện thoại, mà nhà mạng có thể nghe được, không?",
        adjustable=True,
    ),
    dated(
        "telephone.barred_contents",
        ("congress", "discipline", "election", "personnel"),
        _SOURCE,
        Confidence.DEFAULT,
        _SINCE,
        "Nội dung không được nghe qua cuộc gọi điện thoại, ngoài bí mật nhà nước và việc phải bỏ "
        "phiếu kín.",
        adjustable=True,
    ),
)
