"""The table of members' device tests."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Sql, table


# A member's latest device test, and when a leader last reminded them of it.
@dataclass(frozen=True, slots=True)
class MediaCheckRow:
    member_id: Annotated[str, Sql(40, primary_key=True)]
    outcome: Annotated[str | None, Sql(12)]
    reminded_at: dt.datetime | None


media_check = table("media_check", MediaCheckRow, tag="deleted_with_member")
