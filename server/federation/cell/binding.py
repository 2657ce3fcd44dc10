"""Binds a session to its committee before that committee first hears of it."""

from server.base.times import vietnam_day
from server.store.core import CoreServices
from server.store.federation import routing
from server.store.tables.federation import PeerRow


async def committee_for(services: CoreServices, session_id: str) -> PeerRow | None:
    """Returns the session's committee, binding it on first use. None if unpaired or ambiguous."""
    database, today = services.database, vietnam_day(services.clock())
    if bound := await database.read(routing.bound_committee, session_id):
        return bound
    if await database.read(routing.committee_of_session, session_id, today) is None:
        return None
    return await database.write(routing.bind_session, session_id, today)
