"""HTTP handlers with which a cell's leaders read and answer dispatches."""

from server.accounts.access import queries as access_queries
from server.base.errors import BadInput, NotFound
from server.federation.protocol.replies import require_reply_quota
from server.http.call import Call
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import dispatch_envelopes
from server.store.federation import dispatches as store
from server.store.federation.dispatch_models import DispatchAnswerBody, Threads


async def list_dispatches(call: Call) -> Threads:
    return await call.services.database.read(_threads, call.path["cell_id"])


def _threads(conn: Connection, cell_id: str) -> Threads:
    return Threads(threads=dispatch_envelopes.build_threads(store.find(conn, cell_id=cell_id)))


async def answer_finding(call: Call[DispatchAnswerBody]) -> Threads:
    """Sign and store an answer; the worker sends it once the committee is reachable."""
    cell_id, about = call.path["cell_id"], call.path["dispatch_id"]
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def write(conn: Connection) -> Threads:
        rows = store.find(conn, id=about, cell_id=cell_id, kind="finding")
        cell = people.cell_by_id(conn, cell_id)
        if not rows or cell is None:
            raise NotFound
        require_reply_quota(conn, about, "answer")
        by = access_queries.name_of(conn, call.principal.account_id or "")
        fields = {"kind": "answer", "text": call.body.text, "issuer": cell.name, "by": by}
        reply = dispatch_envelopes.sign_reply(call.services.keys, call.now, rows[0], **fields)
        store.put(conn, dispatch_envelopes.parse_dispatch(reply).receiver, reply, call.now)
        return _threads(conn, cell_id)

    return await call.services.database.write(write)
