"""Tables for members' tasks."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated

from server.store.columns import Sql, ref, table


# Progress reports, append-only. A task's report with the highest `n` is current.
@dataclass(frozen=True, slots=True)
class TaskReportRow:
    n: Annotated[int, Sql(primary_key=True, autoincrement=True)]
    member_id: Annotated[str, ref("member")]
    task_id: Annotated[str, Sql(60)]  # "<session>:t1"
    state: Annotated[str, Sql(10)]
    text: str
    reported_at: dt.datetime


task_report = table("task_report", TaskReportRow)
