"""Load shedding for requests from other installations.

A request that would only wait behind the database's queue is refused before any work is done on
it, and its sender is told when to come back. Without this the queue would outgrow the senders'
timeout, and the server would work only on requests that nobody waits for any more.
"""

from server.base.errors import TooMany

# Transactions that wait or run: about half a second and a second of a process's work.
MAX_BACKLOG, MAX_BACKLOG_IF_URGENT = 50, 100
RETRY_SECONDS = 10


def require_capacity(backlog: int, urgent: bool) -> None:
    """Sheds a peer's request by raising TooMany while the database's queue is too long.

    Otherwise the queue would outgrow the senders' timeout, and all work on it would be wasted.
    """
    if backlog >= (MAX_BACKLOG_IF_URGENT if urgent else MAX_BACKLOG):
        raise TooMany("overloaded", retry_after=RETRY_SECONDS)
