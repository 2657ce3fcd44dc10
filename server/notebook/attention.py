"""Types for the list of alerts ("Cần lưu ý") shown beside the secretary's checklist."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date

from server.store.database import Connection


@dataclass(frozen=True)
class Attention:
    """An alert for a cell's leaders. `link` is the page on which to deal with it."""

    title: str
    detail: str
    link: str
    urgent: bool = False


Source = Callable[[Connection, str, date], Sequence[Attention]]
"""Takes a connection, the cell's id and today's date."""
