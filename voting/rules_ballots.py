"""Dated rules on paper ballots, members' grading, elections and the steps before a vote.

Append only, as rules_data.
"""

from dataclasses import replace
from datetime import date

from voting.ruleset import Confidence, Rule, RuleValue, dated

_STATUTES = date(2011, 1, 19)
_190QD = date(2024, 10, 10)
_PRODUCT = date(2022, 12, 27)


def _cautious(key: str, value: RuleValue, note_vi: str) -> Rule:
    source = "chưa thấy nguyên văn; mặc định thận trọng"
    return dated(key, value, source, Confidence.DEFAULT, _PRODUCT, note_vi, adjustable=True)


BALLOTS: tuple[Rule, ...] = (
    dated(
        "vote.hears_queue",
        True,
        "Điều lệ Đảng điều 9.5",
        Confidence.SEEN,
        _STATUTES,
        "Biểu quyết khi còn người xin phát biểu: có phải ghi tên và lý do vào biên bản không?",
    ),
    _cautious(
        "vote.wording_checked",
        True,
        "Nội dung nêu tên người hoặc hình thức xử lý mà biểu quyết như việc thông thường: chủ trì "
        "có phải nêu lý do không?",
    ),
    _cautious(
        "hybrid.paper_contents",
        ("congress", "election"),
        "Nội dung không họp trực tuyến được, nhưng được tiến hành khi họp kết hợp, bằng phiếu giấy "
        "tại phòng họp.",
    ),
    _cautious(
        "paper.board_impartial",
        True,
        "Người có tên trong danh sách bầu cử, hoặc đang bị xem xét, có phải đứng ngoài ban kiểm "
        "phiếu không?",
    ),
    _cautious(
        "classes.added_downwards",
        False,
        "Khi xếp loại mà không mức nào được quá nửa, có cộng dồn phiếu từ mức cao xuống không?",
    ),
    dated(
        "election.committee_from",
        9,
        "Điều lệ Đảng điều 24.4",
        Confidence.SEEN,
        _STATUTES,
        "Số đảng viên chính thức ít nhất để chi bộ bầu chi ủy.",
    ),
    dated(
        "election.term_months",
        30,
        "Điều lệ Đảng điều 24.3",
        Confidence.SEEN,
        _STATUTES,
        "Thời gian giữa hai kỳ đại hội chi bộ; cấp trên có thể quyết định khác.",
        adjustable=True,
    ),
    dated(
        "election.term_leeway_months",
        6,
        "Điều lệ Đảng điều 24.3",
        Confidence.SEEN,
        _STATUTES,
        "Thời gian nhiều nhất mà đại hội được họp sớm hơn hoặc muộn hơn.",
    ),
    _cautious("election.committee_most", 7, "Số chi ủy viên nhiều nhất, theo quy định cũ."),
    dated(
        "election.surplus_percent",
        30,
        "190-QĐ/TW",
        Confidence.REPORTED,
        _190QD,
        "Số dư nhiều nhất của danh sách bầu chi ủy, đại biểu, so với số cần bầu.",
    ),
    _cautious(
        "election.surplus_always",
        1,
        "Số dư luôn được phép, kể cả khi tính theo tỷ lệ chưa đủ một người.",
    ),
    _cautious(
        "election.runoff_needs_majority",
        True,
        "Khi bầu lại giữa những người bằng phiếu, người trúng cử có vẫn cần quá nửa không?",
    ),
)

_NOT_ASKED_BEFORE = ("vote.hears_queue", "vote.wording_checked")
# The values assumed for older logs. None of those has a vote to which the other rules apply.
BALLOTS_UNSAID: tuple[Rule, ...] = tuple(
    replace(rule, value=False) if rule.key in _NOT_ASKED_BEFORE else rule for rule in BALLOTS
)
