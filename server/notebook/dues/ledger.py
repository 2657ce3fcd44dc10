"""Says who owes dues for which month, and counts who has paid."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from server.base.times import VIETNAM
from server.notebook.dues import queries
from server.notebook.dues.tables import DuesMarkRow
from server.store.accounts import people
from server.store.database import Connection
from server.store.tables.people import MemberRow


@dataclass(frozen=True, slots=True)
class DuesCount:
    paid: int
    exempt: int
    unpaid: int

    @property
    def owing(self) -> int:
        """The number of members who must pay this month, including those who have paid."""
        return self.paid + self.unpaid


def month_of(day: date) -> str:
    return f"{day.year:04d}-{day.month:02d}"


def _month_added(member: MemberRow) -> str:
    return month_of(member.created_at.astimezone(VIETNAM))


def owing_members(members: Sequence[MemberRow], month: str) -> set[str]:
    """Returns the ids of the members who owe dues to this cell for the month.

    `members` includes former members. The first roster predates its entry here, so only members
    added in a later month start owing from that month. Nobody owes for the month of leaving, or
    before admission. A member who temporarily attends another cell pays there.
    """
    first_roster = min(map(_month_added, members), default="")
    return {
        member.id
        for member in members
        if _month_added(member) <= max(month, first_roster)
        and (member.admitted_on is None or month_of(member.admitted_on) <= month)
        and (member.left_at is None or month < month_of(member.left_at))
        and member.temporary != "elsewhere"
    }


def count(members: Sequence[MemberRow], marks: Iterable[DuesMarkRow], month: str) -> DuesCount:
    """Counts the members whose dues for a month are paid, exempt and unpaid.

    A recorded payment or exemption counts even if the member owed nothing.
    """
    marked = {row.member_id: row.mark for row in marks if row.month == month}
    paid = list(marked.values()).count("paid")
    return DuesCount(paid, len(marked) - paid, len(owing_members(members, month) - marked.keys()))


def paid_count(conn: Connection, cell_id: str, month: str) -> DuesCount:
    marks = queries.marks_of_cell(conn, cell_id, month, month)
    return count(people.members(conn, cell_id), marks, month)
