"""Detects entries lost from a report's access log, using hashes kept here and at the cell."""

from datetime import datetime

from server.accounts.access import queries as access_log
from server.accounts.access.audit_log import build_access_log
from server.accounts.access.audit_models import ReadingRecord
from server.base.keys import Keyring
from server.base.times import from_text, to_text
from server.federation.committee.decisions import record_fault
from server.federation.protocol.recovery_models import AccessHead, HeldAccessHeads, NewAccessHeads
from server.federation.queries import own_records
from server.http.call import Call
from server.store.database import Connection
from server.store.federation import restores


def load_access_log(conn: Connection, session_id: str) -> ReadingRecord:
    """Loads a session's access log, marked intact if its hash chain is valid and complete."""
    record = build_access_log(access_log.list_entries(conn, session_id))
    complete = access_log.reaches_access_head(conn, session_id)
    intact = record.intact and complete and "access" not in own_records.faults(conn, session_id)
    return record.model_copy(update={"intact": intact})


async def exchange_heads(call: Call[HeldAccessHeads]) -> NewAccessHeads:
    """Checks the access log hashes that a cell holds, and returns newer ones, signed.

    A hash whose entry is missing here is not replaced, so the cell keeps presenting it.
    """
    keys = call.services.keys
    held = call.body.heads

    def compare(conn: Connection) -> tuple[dict[str, AccessHead], dict[str, own_records.Part]]:
        heads = dict[str, AccessHead]()
        lost = dict[str, own_records.Part]()
        for row in own_records.reports_of(conn, call.peer_id, held.keys()):
            session_id = row.session_id
            remote = held[row.session_id]
            last = access_log.last_entry(conn, session_id)
            if last and remote and remote.head == last.hash:
                continue
            if remote and (part := _loss(conn, keys, session_id, remote)):
                lost[session_id] = part
            if last and lost.get(session_id) != "access":
                heads[session_id] = sign_head(keys, session_id, last.seq, last.hash, call.now)
        return heads, lost

    def record(conn: Connection) -> None:
        for row in own_records.reports_of(conn, call.peer_id, lost.keys()):
            record_fault(conn, row, lost[row.session_id], call.now)

    heads, lost = await call.services.database.read(compare)
    if lost:
        await call.services.database.write(record)
    return NewAccessHeads(heads=heads)


def _loss(
    conn: Connection, keys: Keyring, session_id: str, head: AccessHead
) -> own_records.Part | None:
    """Returns the fault if an access log entry that we once signed is missing, else None."""
    if access_log.has_access_entry(conn, session_id, head.seq, head.head):
        return None
    if not is_own_head(keys, session_id, head):
        return None
    restored = any(restore.covers(from_text(head.at)) for restore in restores.own(conn))
    return "access_restored" if restored else "access"


def is_own_head(keys: Keyring, session_id: str, head: AccessHead) -> bool:
    return any(key.verify(head.statement(session_id), head.signature) for key in keys.public_keys)


def sign_head(keys: Keyring, session_id: str, seq: int, digest: str, now: datetime) -> AccessHead:
    head = AccessHead(seq=seq, head=digest, at=to_text(now), signature="")
    return head.model_copy(update={"signature": keys.seal.sign(head.statement(session_id))})
