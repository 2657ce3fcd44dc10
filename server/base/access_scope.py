"""Access scope: the cells and sessions that an officer may see (need to know). Pure.

There are three degrees. An officer *knows* the cells of their Party bodies and all below, *sees the
figures* of those below, and reads (*covers*) those of their own bodies, as far as assignments
allow. If a cell moves away, these rights remain for its earlier sessions.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Literal

from server.base.tree import Cell as Cell
from server.base.tree import Placements

State = Literal["asked", "refused", "running", "ended"]
_ONE_BODY = Placements("", {}, {})


@dataclass(frozen=True, slots=True)
class Stay:
    """A period during which a cell formerly belonged to a body that the officer oversees."""

    since: datetime
    until: datetime
    figures: bool
    readable: bool
    body_id: str


@dataclass(frozen=True, slots=True)
class AccessScope:
    """The cells and sessions that one committee officer may see on one day.

    `assigned` holds the officers of each cell that has any in its present body. `cells` and
    `sessions` are temporary grants. `own` and `below` include the bodies that were merged into
    them; `placements` names only bodies that were not merged, and may lack cells that the officer
    does not know.
    """

    account_id: str
    assigned: Mapping[Cell, Mapping[str, str]]  # officers' names by account id
    cells: frozenset[Cell] = frozenset()
    sessions: frozenset[str] = frozenset()
    own: frozenset[str] = frozenset({_ONE_BODY.root})
    below: frozenset[str] = frozenset()
    placements: Placements = _ONE_BODY
    former: Mapping[Cell, Sequence[Stay]] = field(default_factory=dict)

    def oversees_body(self, body_id: str) -> bool:
        return body_id in self.own or body_id in self.below

    def oversees(self, cell: Cell) -> bool:
        """Whether the cell is now in one of the officer's bodies or below one."""
        return self.oversees_body(self.placements.body_of(cell))

    def in_own_body(self, cell: Cell) -> bool:
        return self.placements.body_of(cell) in self.own

    def is_below(self, cell: Cell) -> bool:
        return self.placements.body_of(cell) in self.below

    def body_at(self, cell: Cell, at: datetime) -> str:
        """Returns the Party body that the cell belonged to at time `at`, if the officer oversees
        that body; otherwise the cell's current body.
        """
        stay = self._stay(cell, at)
        return stay.body_id if stay else self.placements.body_of(cell)

    def bodies_of(self, cell: Cell) -> set[str]:
        """Returns the cell's current body and the former ones that the officer oversees."""
        return {
            self.placements.body_of(cell),
            *(stay.body_id for stay in self.former.get(cell, ())),
        }

    def knows_cell(self, cell: Cell) -> bool:
        return self.oversees(cell) or cell in self.former

    def knows_session(self, cell: Cell, starts_at: datetime) -> bool:
        return self.oversees(cell) or self._stay(cell, starts_at) is not None

    def sees_cell_figures(self, cell: Cell) -> bool:
        """Returns whether the officer may see the statistics of all the cell's sessions."""
        return self.is_below(cell) or self.covers_cell(cell)

    def sees_any_figures(self, cell: Cell) -> bool:
        past = any(stay.figures for stay in self.former.get(cell, ()))
        return past or self.sees_cell_figures(cell)

    def sees_figures(self, cell: Cell, session_id: str, starts_at: datetime) -> bool:
        stay = self._stay(cell, starts_at)
        whole = self.sees_cell_figures(cell) or session_id in self.sessions
        return whole or (stay is not None and stay.figures)

    def assigned_to(self, cell: Cell) -> bool:
        """Whether the cell is in the officer's body, and they are assigned to it or nobody is."""
        named = cell not in self.assigned or self.account_id in self.assigned[cell]
        return named and self.in_own_body(cell)

    def covers_cell(self, cell: Cell) -> bool:
        return self.assigned_to(cell) or cell in self.cells

    def covers_session(
        self, cell: Cell, session_id: str, starts_at: datetime | None = None
    ) -> bool:
        """Returns whether the officer may read a session.

        Pass `starts_at` to include sessions held before the cell moved to another Party body.
        """
        stay = self._stay(cell, starts_at) if starts_at else None
        whole = self.covers_cell(cell) or session_id in self.sessions
        return whole or (stay is not None and stay.readable)

    def _stay(self, cell: Cell, at: datetime) -> Stay | None:
        return next(
            (stay for stay in self.former.get(cell, ()) if stay.since <= at < stay.until), None
        )


def state_of_grant(decided: bool, until: date | None, today: date) -> State:
    """Returns a temporary access grant's state; it expires at the end of its last day."""
    if not decided:
        return "asked"
    if until is None:
        return "refused"
    return "running" if today <= until else "ended"
