"""Reads what a log's first entry states of the session's earlier sittings.

Only the committee can compare that with their logs.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta
from typing import Any

from server.verify.chain import VIETNAM
from server.verify.values import parse_log_time

Data = Mapping[str, Any]


class EarlierSittings:
    """The sums over the earlier sittings. People are keyed by member id."""

    def __init__(self, first: Data) -> None:
        self.rows: Sequence[Data] = first.get("sittings", ())
        members = [member for row in self.rows for member in row["members"]]
        self.minutes_without_quorum = sum(row["minutes_without_quorum"] for row in self.rows)
        working_minutes = sum(row["minutes"] for row in self.rows)
        self.worked = timedelta(minutes=working_minutes - self.minutes_without_quorum)
        self.outage_minutes: int = sum(row.get("outage_minutes", 0) for row in self.rows)
        self.expected = {member["member_id"] for member in members}
        self.attended = _with_participation(members, "present", "partly")
        self.unexcused = _with_participation(members, "unexcused")
        self.excused = _with_participation(members, "excused")
        self.kept_out = _with_participation(members, "kept_out", "outage")
        self.speakers = {member["member_id"] for member in members if member["spoke"]}

    def first_lead(self, since: str) -> timedelta:
        """How long before its hour the first sitting was summoned or announced."""
        return parse_log_time(self.rows[0]["starts_at"]) - parse_log_time(self.rows[0][since])

    @property
    def paper_leads(self) -> dict[str, timedelta]:
        """How long before its first sitting each paper was sent, by its hash."""
        return {
            paper["sha256"]: timedelta(seconds=paper["lead_seconds"])
            for row in reversed(self.rows)
            for paper in reversed(row["papers"])
        }

    @property
    def measured_tasks(self) -> dict[str, bool]:
        """Says of each reviewed task that was done or due whether it was done."""
        return {
            review["task"]["id"]: review["outcome"] == "done"
            for row in self.rows
            for review in row["reviews"]
            if review["outcome"] == "done" or review["task"]["due"] <= _day(row)
        }

    @property
    def task_ids(self) -> set[str]:
        """The tasks that the earlier sittings gave or reviewed."""
        given_ids = {task["id"] for row in self.rows for task in row["tasks"]}
        return given_ids | {review["task"]["id"] for row in self.rows for review in row["reviews"]}


def _with_participation(members: Iterable[Data], *participations: str) -> set[str]:
    return {row["member_id"] for row in members if row["participation"] in participations}


def _day(sitting: Data) -> str:
    return parse_log_time(sitting["starts_at"]).astimezone(VIETNAM).date().isoformat()
