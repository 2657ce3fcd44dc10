"""Answers a cell that asks what the committee holds, and what must not be destroyed."""

from server.archive.ballot_periods import required_periods
from server.federation.committee import restores
from server.federation.protocol.models import Holdings
from server.http.call import Call
from server.secret_ballots.queries import ballots, committee_boxes
from server.store.accounts.rulings import rules_of_session
from server.store.archive import disposals
from server.store.database import Connection

# A query parameter, with which a cell says that it destroys ballots only after an approval.
APPROVES_BALLOTS = "approves_ballots"
# A query parameter that names the session whose ballots a cell is about to destroy.
BALLOTS_OF = "ballots_of"


async def show_holdings(call: Call) -> Holdings:
    """Lists the caller's reports and documents that are stored here, and its sessions on hold.

    A cell up to release 0.5.0 destroys all ballots unasked unless their session is on hold. Without
    `?approves_ballots=1`, sessions with ballots to keep therefore count as on hold.
    `?ballots_of=` adds the periods that the rules here set for that session's ballots.
    """
    holdings = await restores.list_holdings(call)
    read = call.services.database.read
    peer_id = call.peer_id
    if session_id := call.request.query_params.get(BALLOTS_OF):
        rules = await read(rules_of_session, session_id, call.actor.today, peer_id)
        holdings = holdings.model_copy(update={"ballot_periods": required_periods(rules)})
    if call.request.query_params.get(APPROVES_BALLOTS) == "1":
        return holdings
    with_ballots = await read(_sessions_with_ballots_to_keep, peer_id)
    on_hold = tuple(sorted({*holdings.on_hold, *with_ballots}))
    return holdings.model_copy(update={"on_hold": on_hold})


def _sessions_with_ballots_to_keep(conn: Connection, peer_id: str) -> set[str]:
    """Returns the sessions whose ballots the peer must not destroy unasked.

    Ballots that need an approval count even when the copy here is gone: the peer's is the last.
    """
    needing_approval = (
        box.session_id
        for box in committee_boxes.counted(conn, peer_id)
        if box.read_slip().form != ballots.EXPIRING_FORM
    )
    return {
        *needing_approval,
        *ballots.reported_with_counted(conn, peer_id),
        *disposals.sessions_without(conn, peer_id, "ballots"),
    }
