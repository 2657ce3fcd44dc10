"""Tables for Party dues."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Literal

from server.store.columns import Sql, ref, table

Mark = Literal["paid", "exempt"]


# A month without a row is unpaid.
@dataclass(frozen=True, slots=True)
class DuesMarkRow:
    member_id: Annotated[str, ref("member", primary_key=True)]
    month: Annotated[str, Sql(7, primary_key=True)]  # 2026-12
    mark: Annotated[Mark, Sql(10)]
    recorded_by: Annotated[str, ref("account")]
    recorded_at: dt.datetime


dues_mark = table("dues_mark", DuesMarkRow, tag="private")
