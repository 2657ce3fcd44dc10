"""The rules of encrypted ballots, beside `online.secret_ballot_allowed`, which permits them.

Append only, as rules_data.
"""

from datetime import date

from voting.ruleset import Confidence, Rule, dated

_SINCE = date(2022, 12, 27)  # wherever 03-HD/TW holds

BOXES: tuple[Rule, ...] = (
    dated(
        "online.paper_only",
        ("classify_member",),  # the other secret decisions are barred by their contents
        "mặc định thận trọng",
        Confidence.DEFAULT,
        _SINCE,
        "Việc vẫn phải dùng phiếu giấy, kể cả khi đã cho phép bỏ phiếu kín trên máy.",
        adjustable=True,
    ),
    dated(
        "box.fewest_ballots",
        3,
        "mặc định thận trọng",
        Confidence.DEFAULT,
        _SINCE,
        "Số phiếu kín trên máy ít nhất để được mở hòm phiếu, ngoài số cần cho đa số.",
    ),
    dated(
        "box.most_marks",
        15_000,
        "giới hạn kỹ thuật",
        Confidence.DEFAULT,
        _SINCE,
        "Cỡ lớn nhất của một lần bỏ phiếu kín trên máy: số cử tri nhân với số ô trên phiếu.",
    ),
)
