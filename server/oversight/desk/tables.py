"""Tables for officers' figures and search."""

from dataclasses import dataclass
from typing import Annotated, Any

from server.store.columns import Id, Key, Sql, table


# The summable values of `summary.figures`. A session with unknown figures has no row.
@dataclass(frozen=True, slots=True)
class SessionFiguresRow:
    session_id: Key
    peer_id: Id
    kind: Annotated[str, Sql(20)]  # empty: not known
    expected: int
    attended: int
    score: int | None
    tasks_due: int | None
    tasks_done: int | None
    tasks: list[Any] | None  # each a `CountedTask`; null until the session is indexed again
    round: list[Any] | None  # a `RoundPart`


session_figures = table("session_figures", SessionFiguresRow)
