"""Access scope: the cells and sessions that an officer may see (need to know). Pure."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from typing import Literal

from server.base.tree import Cell as Cell

State = Literal["asked", "refused", "running", "ended"]


@dataclass(frozen=True, slots=True)
class AccessScope:
    """One officer's access scope.

    `assigned` holds the officers of each cell that has any. `cells` and `sessions` are
    temporary grants.
    """

    account_id: str
    assigned: Mapping[Cell, Mapping[str, str]]  # account and name
    cells: frozenset[Cell] = frozenset()
    sessions: frozenset[str] = frozenset()

    def assigned_to(self, cell: Cell) -> bool:
        """Whether the officer is assigned to the cell, or nobody is."""
        return cell not in self.assigned or self.account_id in self.assigned[cell]

    def covers_cell(self, cell: Cell) -> bool:
        return self.assigned_to(cell) or cell in self.cells

    def covers_session(self, cell: Cell, session_id: str) -> bool:
        return self.covers_cell(cell) or session_id in self.sessions


def state_of_grant(decided: bool, until: date | None, today: date) -> State:
    """The state of a grant. It expires by itself at the end of its last day."""
    if not decided:
        return "asked"
    if until is None:
        return "refused"
    return "running" if today <= until else "ended"
