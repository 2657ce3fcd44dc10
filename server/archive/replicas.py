"""Replicates destruction records between paired installations, so that no restore undoes them.

Each side keeps a record of what the other has destroyed. The record is encrypted by its author,
so the other side learns only the session and the kind, and cannot forge one. A restored side gets
its records back and destroys again. Neither side's record destroys the other's copy.
"""

import json
from collections.abc import Collection
from functools import partial
from typing import Any, get_args

from server.archive.jobs import mark_disposed
from server.base.errors import BadInput, NotFound
from server.base.keys import KeysUnusable
from server.base.model import Done
from server.base.texts import say
from server.federation.outbox import RetryLater
from server.federation.protocol.recovery_models import DestructionRecord
from server.federation.queries import holdings
from server.federation.queries.holdings import Held
from server.federation.replication import Link, Replica, Scope
from server.http.call import Call
from server.recordings.committee.handover import require_reported
from server.recordings.keys.session_keys import is_cell
from server.recordings.queries import received_files
from server.recordings.retention.destruction import mark_destroyed
from server.store.archive import disposals, retention
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import verdicts
from server.store.tables.ops import DisposalKind
from server.verify.recording.destruction import certificate_fault
from voting.errors import VotingError
from voting.signing import from_base64url, to_base64url

PATH = "/api/peer/destructions"
# Each item with the side that destroyed, and with the kind of disposal unless it is a recording.
ITEMS: dict[str, tuple[str, DisposalKind | None]] = {
    f"{side}-{kind or 'recording'}": (side, kind)
    for side in ("cell", "committee")
    for kind in (None, *get_args(DisposalKind))
}
BALLOT_ITEMS = frozenset(item for item, (_, kind) in ITEMS.items() if kind == "ballots")


def _held_items(items: Collection[str], conn: Connection, scope: Scope) -> Held:
    for session_id, item in holdings.destroyed_by_peer(conn, scope.subjects):
        if item in items:
            yield session_id, item
    for item in items:
        side, kind = ITEMS[item]
        if side == scope.services.config.installation_kind:
            session_ids = (
                holdings.disposed(conn, scope.subjects, kind)
                if kind
                else holdings.destroyed_recordings(conn, scope.subjects)
            )
            yield from ((session_id, item) for session_id in session_ids)


def _own_decision(conn: Connection, session_id: str, kind: DisposalKind | None) -> Any:
    """Returns this installation's record of destroying a session's recording or documents, with
    which that can be repeated after a restore.

    None if nothing was destroyed.
    """
    if kind is None:
        recording = retention.get_row(conn, session_id)
        return json.loads(recording.certificate) if recording and recording.certificate else None
    row = disposals.get_disposal(conn, session_id, kind)
    return row.destroyed and {"asked": row.asked, "approved": row.approved, "done": row.destroyed}


def _load(
    conn: Connection, services: CoreServices, session_id: str, item: str
) -> DestructionRecord:
    """Returns the encrypted record that this or the paired installation destroyed a session's
    recording or documents.

    Raises NotFound.
    """
    if peer_record := disposals.peers_record(conn, session_id, item):
        return DestructionRecord(sealed=peer_record)
    side, kind = ITEMS.get(item, ("", None))
    decision = _own_decision(conn, session_id, kind)
    if side != services.config.installation_kind or not decision:
        raise NotFound
    ciphertext = services.keys.encrypt(json.dumps(decision).encode(), _context(session_id, item))
    certificate = decision if item == "cell-recording" else None
    return DestructionRecord(sealed=to_base64url(ciphertext), certificate=certificate)


def _store(
    conn: Connection,
    services: CoreServices,
    peer_id: str,
    session_id: str,
    item: str,
    record: DestructionRecord,
) -> None:
    """Stores a paired installation's record of destroyed session data.

    If the record is our own, returned after a backup restore, destroys the data again. Raises
    BadInput.
    """
    if item not in ITEMS:
        raise BadInput("not_our_words")
    side, kind = ITEMS[item]
    if side != services.config.installation_kind:
        disposals.put_peers_record(conn, session_id, item, record.sealed)
        if item == "cell-recording":
            _restore_consent(conn, services, session_id, record.certificate)
    elif not _own_decision(conn, session_id, kind):
        decision = _decrypt(services, record, _context(session_id, item))
        if kind is None:
            mark_destroyed(conn, decision)
        else:
            destruction = decision.pop("done")
            sender = "" if is_cell(services) else peer_id
            disposals.change(conn, session_id, kind, decision | {"hold": None})
            mark_disposed(conn, sender, session_id, kind, destruction)
    verdicts.mark_stale(conn, peer_id, session_id)


def _restore_consent(
    conn: Connection, services: CoreServices, session_id: str, certificate: Any
) -> None:
    """Restores a cell's certificate of a recording's destruction, if this committee countersigned
    it, so that the recording's files do not count as lost.
    """
    if retention.lock_row(conn, session_id).cells_certificate or certificate_fault(certificate):
        return
    subject = certificate["statement"]["session"], certificate["statement"]["side"]
    if subject == (session_id, "cell") and certificate["consent"]["spki"] in services.keys.spkis:
        retention.change(conn, session_id, {"cells_certificate": json.dumps(certificate)})
        received_files.forget(conn, session_id, kept_too=False)


def _context(session_id: str, item: str) -> str:
    return f"destruction/{session_id}/{item}"


def _decrypt(services: CoreServices, record: DestructionRecord, context: str) -> Any:
    try:
        return json.loads(services.keys.decrypt(from_base64url(record.sealed), context))
    except KeysUnusable, VotingError:
        raise BadInput("not_our_words") from None


async def show_record(call: Call) -> DestructionRecord:
    services = call.services
    session_id = call.path["session_id"]
    await require_reported(services, call.peer_id, session_id)
    return await services.database.read(_load, services, session_id, call.path["name"])


async def receive_record(call: Call[DestructionRecord]) -> Done:
    services = call.services
    session = (call.peer_id, call.path["session_id"])
    await require_reported(services, *session)
    await services.database.write(_store, services, *session, call.path["name"], call.body)
    return Done()


async def _send(link: Link, session_id: str, item: str) -> None:
    record = await link.services.database.read(_load, link.services, session_id, item)
    await link.post(f"{PATH}/{session_id}/{item}", record, Done)


async def _fetch(link: Link, session_id: str, item: str) -> None:
    services = link.services
    record = await link.get(f"{PATH}/{session_id}/{item}", DestructionRecord)
    try:
        await services.database.write(_store, services, link.peer.id, session_id, item, record)
    except BadInput:
        raise RetryLater(say("outbox.error.not_ours")) from None


def _replica(name: str, items: Collection[str]) -> Replica:
    list_items = partial(_held_items, sorted(items))
    return Replica(
        name, "polls", list_items, list_items, send=_send, fetch=_fetch, prerequisite=True
    )


DESTRUCTIONS = _replica("destruction", ITEMS.keys() - BALLOT_ITEMS)
# Release 0.6.0 compares these under a name of their own.
BALLOT_DESTRUCTIONS = _replica("ballot_destruction", BALLOT_ITEMS)
REPLICAS = [DESTRUCTIONS, BALLOT_DESTRUCTIONS]
