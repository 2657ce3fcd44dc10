"""Checks that files declared as destroyed were past their retention period.

Nobody countersigns that declaration, so it is checked against the calendar and the
retention periods that the same dossier states.
"""

import re
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any

from server.verify.log.session import VIETNAM

_KINDS = {
    "papers": r"papers/\d+\.pdf",
    "documents": r"documents/(conclusion|notice|summons|attendance|tally)-v\d+\.pdf",
}


def retention_violation(
    absent: Mapping[str, str], metadata: Mapping[str, Any], convened: datetime, by: datetime
) -> str:
    """Returns why a file could not lawfully be destroyed by the time `by`, or "".

    Nobody countersigns that claim, so it is checked against the dossier's own retention periods.
    """
    part = absent["part"]
    kind = next((kind for kind, names in _KINDS.items() if re.fullmatch(names, part)), None)
    if kind is None:
        return "phần này của hồ sơ không được hủy"
    until = {row["kind"]: row["until"] for row in metadata.get("retention", ())}.get(kind)
    until = absent.get("until", until)  # the term of that day: a body may have lengthened it since
    if until is None:
        return "phiếu thông tin không ghi ngày hết hạn lưu"
    # Whatever the dossier's maker states, a term does not begin before the year is out.
    last = max(date.fromisoformat(until), date(convened.astimezone(VIETNAM).year, 12, 31))
    return "" if last < by.astimezone(VIETNAM).date() else f"phải lưu đến hết ngày {last:%d/%m/%Y}"
