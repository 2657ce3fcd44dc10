"""Answers a cell that asks what must not be destroyed."""

from server.archive.ballot_periods import required_periods
from server.federation.protocol.models import Holdings
from server.http.call import Call
from server.store.accounts.rulings import rules_of_session
from server.store.archive import disposals, gate
from server.store.database import Connection
from server.store.federation.peer_releases import UpgradeRequired

# A query parameter, with which a cell says that it destroys ballots only after an approval.
APPROVES_BALLOTS = "approves_ballots"
# A query parameter that names the session whose ballots a cell is about to destroy.
BALLOTS_OF = "ballots_of"


async def show_holdings(call: Call) -> Holdings:
    """Lists the caller's sessions on hold.

    `?ballots_of=` adds the periods that the rules here set for that session's ballots. A cell
    without `?approves_ballots=1` would destroy ballots unasked, and is refused, which stops it.
    """
    query = call.request.query_params
    if query.get(APPROVES_BALLOTS) != "1":
        raise UpgradeRequired
    peer_id = call.peer_id

    def read(conn: Connection) -> Holdings:
        periods = {}
        if session_id := query.get(BALLOTS_OF):
            periods = required_periods(
                rules_of_session(conn, session_id, call.actor.today, peer_id)
            )
        return Holdings(
            on_hold=tuple(disposals.on_hold(conn, peer_id)),
            restore_unreviewed=bool(gate.reasons(conn)),
            ballot_periods=periods,
        )

    return await call.services.database.read(read)
