"""What the peers have returned since the last restore, kept for its review."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from hashlib import sha256

from server.archive.queries import get_session
from server.base.texts import say
from server.base.times import date_vi
from server.store import key_values
from server.store.database import Connection
from server.store.federation import peers
from server.store.tables.federation import PeerRow, RevocationRow
from voting.translatable import join

RETURNED = "returned/"  # key prefix; a hash of a record's kind and subject follows
SILENT = "review_awaits/"  # key prefix; a peer's id follows


@dataclass(frozen=True, slots=True)
class Outcome:
    """The effect of a returned record, to report to administrators and cell leaders."""

    what: str  # a sentence under `recovery.again`
    name: str
    cell_ids: Sequence[str] = ()
    session_id: str = ""  # named only when shown, because the session may come back later


def begin(conn: Connection, now: datetime) -> None:
    for key in key_values.with_prefix(conn, RETURNED):
        key_values.forget(conn, RETURNED + key)
    for peer in peers.peers(conn):
        key_values.put(conn, SILENT + peer.id, {}, now)


def record_answer(conn: Connection, peer_id: str) -> None:
    key_values.forget(conn, SILENT + peer_id)


def silent_peers(conn: Connection) -> list[PeerRow]:
    """Returns the peers that have yet to return all our records, even if sign-in is open."""
    silent = key_values.with_prefix(conn, SILENT)
    return [peer for peer in peers.peers(conn) if peer.confirmed_at and peer.id in silent]


def keep(conn: Connection, row: RevocationRow, outcome: Outcome, now: datetime) -> None:
    """Stores an outcome in place of an earlier one about the same thing."""
    key = sha256(f"{row.kind}/{row.subject}/{row.detail.get('what')}".encode()).hexdigest()[:32]
    key_values.put(conn, RETURNED + key, asdict(outcome), now)


def kept(conn: Connection) -> list[Outcome]:
    return [Outcome(**value) for value in key_values.with_prefix(conn, RETURNED).values()]


def names_by_effect(conn: Connection, outcomes: Sequence[Outcome]) -> dict[str, str]:
    names: dict[str, set[str]] = {}
    for row in outcomes:
        name = of_session(conn, row.name, row.session_id) if row.session_id else row.name
        names.setdefault(row.what, set()).add(name)
    return {what: join(sorted(names[what]), ", ") for what in sorted(names)}


def of_session(conn: Connection, what: str, session_id: str) -> str:
    """Names a session's recording, papers or documents, with the title as in the audit log."""
    what = say(f"recovery.what.{what}")
    if (row := get_session(conn, session_id)) is None:
        return say("recovery.of_absent_session", what=what, id=session_id)
    words = {"title": row.title, "cell": row.cell_name, "day": date_vi(row.meets_at)}
    return say("recovery.of_session", what=what, **words)
