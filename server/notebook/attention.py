"""What a cell's leaders must notice besides the month's tasks ("Cần lưu ý")."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date

from server.store.database import Connection


@dataclass(frozen=True)
class Attention:
    """One line of the list. `link` is the address of the page on which it is dealt with."""

    title: str
    detail: str
    link: str
    urgent: bool = False


Source = Callable[[Connection, str, date], Sequence[Attention]]
"""Takes a connection, the cell's id and today's date."""
