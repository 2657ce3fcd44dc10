"""Sends and receives the signed messages that two committees' installations exchange."""

from server.base.errors import BadInput
from server.base.model import Done
from server.federation.cell.dispatches import dispatch_replica
from server.federation.committee.dispatches import verify_reply
from server.http.call import Call
from server.oversight.dispatches import referrals
from server.oversight.exchange.queries import PASSED_DOWN
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import dispatches, peers
from server.store.federation.dispatch_envelopes import InvalidDispatch, parse_dispatch, sign_reply
from server.store.federation.dispatch_models import Envelope


def _accept(conn: Connection, services: CoreServices, envelope: Envelope) -> None:
    dispatch = parse_dispatch(envelope)
    keys = services.keys
    now = services.clock()
    allowed = (*PASSED_DOWN, "petition_answer")
    if dispatch.cell_id or dispatch.session_id or dispatch.kind not in allowed:
        raise InvalidDispatch("kind")
    if not dispatches.put(conn, dispatch.sender, envelope, min(dispatch.at, now)):
        return
    receipt = sign_reply(keys, now, envelope, kind="receipt", issuer=services.config.name, by="")
    dispatches.put(conn, dispatch.sender, receipt, now)
    if dispatch.kind == "petition_answer":
        referrals.receive_answer(conn, keys, dispatch, now)


HIGHER_DISPATCHES = dispatch_replica("higher_dispatch", _accept, peers.higher_committees)


async def receive_petition(call: Call[Envelope]) -> Done:
    def write(conn: Connection) -> None:
        dispatch = verify_reply(conn, call)
        if dispatch.kind != "petition" or dispatch.cell_id or dispatch.session_id or dispatch.file:
            raise BadInput("bad_fields", fields="body")
        if dispatches.put(conn, dispatch.sender, call.body, call.now):
            referrals.receive_petition(conn, dispatch, call.now)

    await call.services.database.write(write)
    return Done()


REPLICAS = [HIGHER_DISPATCHES]
