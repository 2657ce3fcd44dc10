"""Answers a cell that asks what the committee holds, and what must not be destroyed."""

from server.federation.committee import restores
from server.federation.protocol.models import Holdings
from server.http.call import Call
from server.secret_ballots.queries import ballots

# A query parameter, with which a cell says that it destroys ballots only after an approval.
APPROVES_BALLOTS = "approves_ballots"


async def show_holdings(call: Call) -> Holdings:
    """Lists the caller's reports and documents that are stored here, and its sessions on hold.

    A cell up to release 0.5.0 destroys all ballots unasked unless their session is on hold. Without
    `?approves_ballots=1`, sessions with ballots that need an approval therefore count as on hold.
    """
    holdings = await restores.list_holdings(call)
    if call.request.query_params.get(APPROVES_BALLOTS) == "1":
        return holdings
    peer_id = call.principal.peer_id or ""
    with_ballots = await call.services.database.read(ballots.reported_with_kept, peer_id)
    on_hold = tuple(sorted({*holdings.on_hold, *with_ballots}))
    return holdings.model_copy(update={"on_hold": on_hold})
