"""Says who owes dues for which month, and counts who has paid."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from server.base.times import VIETNAM
from server.store.accounts import people
from server.store.accounts.rows import MemberRow
from server.store.database import Connection
from server.store.notebook import dues as store


@dataclass(frozen=True, slots=True)
class DuesCount:
    paid: int
    exempt: int
    unpaid: int

    @property
    def owing(self) -> int:
        """Those who pay that month, whether they have yet or not."""
        return self.paid + self.unpaid


def month_of(day: date) -> str:
    return f"{day.year:04d}-{day.month:02d}"


def _added(member: MemberRow) -> str:
    return month_of(member.created_at.astimezone(VIETNAM))


def owing_members(members: Sequence[MemberRow], month: str) -> set[str]:
    """The ids of those who owe dues to this cell for that month. Pure.

    `members` are all that the cell ever had. Its first roster is older than its entry here, so
    only those added in a later month begin to owe with that month. Nobody owes for the month of
    leaving, or before admission. A member who attends another cell for a time pays there.
    """
    first_roster = min(map(_added, members), default="")
    return {
        one.id
        for one in members
        if _added(one) <= max(month, first_roster)
        and (one.admitted_on is None or month_of(one.admitted_on) <= month)
        and (one.left_at is None or month < month_of(one.left_at))
        and one.temporary != "elsewhere"
    }


def count(
    members: Sequence[MemberRow], marks: Iterable[store.DuesMarkRow], month: str
) -> DuesCount:
    """A mark counts even for a month that was not owed. Pure."""
    marked = {one.member_id: one.mark for one in marks if one.month == month}
    paid = list(marked.values()).count("paid")
    return DuesCount(paid, len(marked) - paid, len(owing_members(members, month) - marked.keys()))


def paid_count(conn: Connection, cell_id: str, month: str) -> DuesCount:
    marks = store.marks_of_cell(conn, cell_id, month, month)
    return count(people.members(conn, cell_id), marks, month)
