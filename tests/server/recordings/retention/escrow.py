"""Sends a recording's key to the committee."""

from server.store.federation import outbox, peers
from tests.support.installations import Installation, send_once


async def escorted(cell: Installation) -> None:
    """Ends any backoff and runs the cell's recording key exchange with the committee."""
    (committee,) = await cell.services.database.read(peers.committees)
    await cell.services.database.write(outbox.end_backoff, committee.id, cell.services.clock())
    await send_once(cell.services, "audit_key", "session_key")
