"""Both ends of the dispatch synchronisation between two committees."""

from dataclasses import replace
from typing import Any

from server.base.errors import BadInput
from server.base.model import Done
from server.federation.cell.dispatches import DispatchSync
from server.federation.committee.dispatches import verify_reply
from server.federation.outbox import Kind, Peer
from server.http.call import Call
from server.oversight.dispatches import referrals
from server.store.database import Connection
from server.store.federation import dispatches, peers
from server.store.federation.committee_dispatches import PASSED_DOWN
from server.store.federation.dispatch_envelopes import InvalidDispatch, sign_reply
from server.store.federation.dispatch_models import Dispatch, Envelope

PETITIONS_PATH = "/api/peer/petitions"


class HigherCommitteeSync(DispatchSync):
    """A committee polls the one above as a cells' installation does, but names no cells."""

    def kinds(self) -> list[Kind[Any]]:
        return [
            replace(kind, name=f"higher_{kind.name}", receivers=peers.higher_committees)
            for kind in super().kinds()
        ]

    def _cells(self, conn: Connection, to: Peer) -> dict[str, str]:
        return {}

    def _reply_path(self, reply: Dispatch) -> str:
        return PETITIONS_PATH if reply.kind == "petition" else super()._reply_path(reply)

    def _store_dispatch(self, conn: Connection, envelope: Envelope, one: Dispatch) -> None:
        keys, now = self.services.keys, self.services.clock()
        if one.cell_id or one.session_id or one.kind not in (*PASSED_DOWN, "petition_answer"):
            raise InvalidDispatch("kind")
        if not dispatches.put(conn, one.sender, envelope, now):
            return
        issuer = self.services.config.name
        receipt = sign_reply(keys, now, envelope, kind="receipt", issuer=issuer, by="")
        dispatches.put(conn, one.sender, receipt, now)
        if one.kind == "petition_answer":
            referrals.receive_answer(conn, keys, one, now)


async def receive_petition(call: Call[Envelope]) -> Done:
    def write(conn: Connection) -> None:
        one = verify_reply(conn, call)
        if one.kind != "petition" or one.cell_id or one.session_id or one.file:
            raise BadInput("bad_fields", fields="body")
        if dispatches.put(conn, one.sender, call.body, call.now):
            referrals.receive_petition(conn, one, call.now)

    await call.services.database.write(write)
    return Done()
