"""Renewals of rules whose source document was replaced: same value, new source and first day.

Append only, as rules_data.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta

from voting.ruleset import Confidence, Rule

_INFERENCE = Confidence.INFERENCE
_REPORTED = Confidence.REPORTED
_SEEN = Confidence.SEEN

_LAW_117 = date(2026, 3, 1)
_01HD = date(2026, 5, 19)
_208QD = date(2026, 7, 26)
_02HD = date(2026, 8, 7)
_212QD = date(2026, 8, 17)
_GUIDE = "02-HD/TW (7/8/2026), chưa thấy nguyên văn; trước đó 01-HD/TW (19/5/2026)"
_DISCIPLINE = "212-QĐ/TW, chưa thấy nguyên văn; trước đó 69-QĐ/TW điều 15"
_BASE = "208-QĐ/TW, chưa thấy nguyên văn; trước đó 24-QĐ/TW khoản 9.3.2"
_COUNTED_OVER_B = (
    "ordinary",
    "resolution",
    "admit_member",
    "recognise_official",
    "strike_probationary",
    "classify_member",
    "discipline",
    "expulsion",
)


@dataclass(frozen=True, slots=True)
class Renewal:
    key: str
    since: date
    source: str
    confidence: Confidence
    opened: bool = False  # from then on a body may set it


RENEWALS: tuple[Renewal, ...] = (
    Renewal("online.barred_by_law", _LAW_117, "Luật Bảo vệ bí mật nhà nước 117/2025/QH15", _SEEN),
    Renewal(
        "decision.admit_member.threshold",
        _01HD,
        "Điều lệ Đảng điều 4; 01-HD/TW (19/5/2026) chưa thấy nguyên văn",
        _REPORTED,
    ),
    Renewal(
        "decision.classify_member.threshold",
        _208QD,
        "chưa thấy văn bản nói mức; hơn một nửa như Điều lệ Đảng điều 9.5",
        _INFERENCE,
    ),
    Renewal(
        "eligibility.counts_temporary_here",
        _208QD,
        "208-QĐ/TW: tính ở nơi sinh hoạt chính thức",
        _INFERENCE,
    ),
    Renewal("attendance.barred", _208QD, f"{_BASE}, không nói việc triệu tập", _INFERENCE),
    Renewal(
        "base.exempt_present_counted",
        _208QD,
        f"{_BASE}; tài liệu ôn thi về 208-QĐ/TW nói khác",
        _INFERENCE,
    ),
    Renewal(
        "base.exempt_attends_until_left",
        _208QD,
        f"{_BASE}, không nói về mất kết nối",
        _INFERENCE,
        opened=True,
    ),
    Renewal(
        "base.clause_e_ordinary",
        _208QD,
        f"{_BASE} (đ) nói “suốt thời gian đại hội”",
        _INFERENCE,
    ),
    *(Renewal(f"decision.{kind}.base", _208QD, _BASE, _INFERENCE) for kind in _COUNTED_OVER_B),
    Renewal("decision.admit_member.threshold", _02HD, f"Điều lệ Đảng điều 4; {_GUIDE}", _INFERENCE),
    Renewal("decision.strike_probationary.threshold", _02HD, _GUIDE, _INFERENCE),
    Renewal("decision.discipline.threshold", _212QD, _DISCIPLINE, _INFERENCE),
    Renewal("decision.expulsion.threshold", _212QD, _DISCIPLINE, _INFERENCE),
)


def renewed(entries: Iterable[Rule], renewals: Iterable[Renewal] = RENEWALS) -> Iterator[Rule]:
    """Splits each rule entry into consecutive periods, one for each source document."""
    by_key: defaultdict[str, list[Renewal]] = defaultdict(list)
    for renewal in renewals:
        by_key[renewal.key].append(renewal)
    for entry in entries:
        for new in by_key[entry.key]:
            yield replace(entry, effective_to=new.since - timedelta(days=1))
            entry = replace(
                entry,
                source=new.source,
                confidence=new.confidence,
                effective_from=new.since,
                adjustable=entry.adjustable or new.opened,
            )
        yield entry
