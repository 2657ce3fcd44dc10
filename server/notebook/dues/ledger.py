"""Says who owes dues for which month, and counts who has paid."""

from calendar import monthrange
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date

from server.notebook.dues import queries
from server.notebook.dues.tables import DuesMarkRow
from server.store.accounts.member_history import MemberHistory, roster_on
from server.store.accounts.member_periods import cell_histories
from server.store.database import Connection


@dataclass(frozen=True, slots=True)
class DuesCount:
    paid: int
    exempt: int
    unpaid: int

    @property
    def owing(self) -> int:
        """The number of members who must pay this month, including those who have paid."""
        return self.paid + self.unpaid


def owing_members(members: Sequence[MemberHistory], month: str) -> set[str]:
    """Returns the ids of the members who owe dues to this cell for the month.

    A member pays where they attend on the month's last day, so never in two cells.
    """
    year, number = map(int, month.split("-"))
    roster = roster_on(members, date(year, number, monthrange(year, number)[1]))
    return {id_ for id_, standing in roster.items() if standing.temporary != "elsewhere"}


def count(members: Sequence[MemberHistory], marks: Iterable[DuesMarkRow], month: str) -> DuesCount:
    """Counts the members whose dues for a month are paid, exempt and unpaid.

    A recorded payment or exemption counts even if the member owed nothing.
    """
    marked = {row.member_id: row.mark for row in marks if row.month == month}
    paid = list(marked.values()).count("paid")
    return DuesCount(paid, len(marked) - paid, len(owing_members(members, month) - marked.keys()))


def paid_count(conn: Connection, cell_id: str, month: str) -> DuesCount:
    marks = queries.marks_of_cell(conn, cell_id, month, month)
    return count(cell_histories(conn, cell_id), marks, month)
