"""The formats that each peer has announced, and where they differ from ours."""

from dataclasses import dataclass
from datetime import datetime

from server.federation.protocol.formats import ACCESS_REVOCATIONS, Formats, own_formats
from server.store import key_values
from server.store.database import Connection
from server.store.federation import peers

PREFIX = "formats/"  # of a key in the key-value store; the peer's id follows


@dataclass(frozen=True, slots=True)
class FormatMismatches:
    """Peers whose reports wait, or will wait, for an upgrade; each as "name (release)"."""

    older_committees: tuple[str, ...] = ()
    newer_cells: tuple[str, ...] = ()


def remember_formats(conn: Connection, peer_id: str, formats: Formats, now: datetime) -> None:
    key_values.put(conn, PREFIX + peer_id, formats.model_dump(), now)


def announced_formats(conn: Connection, peer_id: str) -> Formats | None:
    """None until the peer has been asked, or has asked."""
    found = key_values.get(conn, PREFIX + peer_id)
    return Formats.model_construct(**found[0]) if found else None


def has_announced(conn: Connection, peer_id: str, needed: Formats) -> bool:
    theirs = announced_formats(conn, peer_id)
    return theirs is not None and not theirs.lacks(needed)


def format_mismatches(conn: Connection) -> FormatMismatches:
    ours, older, newer = own_formats(), [], []
    for peer_id, value in key_values.with_prefix(conn, PREFIX).items():
        theirs = Formats.model_construct(**value)
        theirs.versions.update(ACCESS_REVOCATIONS.versions)  # no report waits for this one
        behind, ahead = theirs.lacks(ours), ours.lacks(theirs)
        peer = peers.peer_by_id(conn, peer_id) if behind or ahead else None
        if peer is None or peer.removed_at:
            continue
        named = f"{peer.name} ({theirs.release})"
        if peer.kind == "committee" and peer.witness and behind:
            older.append(named)
        if peer.kind == "cell" and ahead:
            newer.append(named)
    return FormatMismatches(tuple(sorted(older)), tuple(sorted(newer)))
