"""Tables for notices to members."""

import datetime as dt
from dataclasses import dataclass
from typing import Any

from server.store.columns import Key, table


# Upper committee: who has read a notice, as the cell reported last.
@dataclass(frozen=True, slots=True)
class NoticeReportRow:
    dispatch_id: Key
    recipients: list[dict[str, Any]]
    reported_at: dt.datetime


notice_report = table("notice_report", NoticeReportRow)
