"""Stores the data format versions that each peer supports, and finds mismatches with ours."""

from dataclasses import dataclass
from datetime import datetime

from server.federation.protocol.formats import ACCESS_REVOCATIONS, Formats, own_formats
from server.store import key_values
from server.store.database import Connection
from server.store.federation import peers

PREFIX = "formats/"  # of a key in the key-value store; the peer's id follows


@dataclass(frozen=True, slots=True)
class FormatMismatches:
    """The peers whose release differs so that reports must wait, each as "name (release)"."""

    older_committees: tuple[str, ...] = ()
    newer_cells: tuple[str, ...] = ()


def remember_formats(conn: Connection, peer_id: str, formats: Formats, now: datetime) -> None:
    key_values.put(conn, PREFIX + peer_id, formats.model_dump(), now)


def announced_formats(conn: Connection, peer_id: str) -> Formats | None:
    """Returns the formats that a peer supports, or None before the first exchange."""
    stored = key_values.get(conn, PREFIX + peer_id)
    return Formats.model_construct(**stored[0]) if stored else None


def has_announced(conn: Connection, peer_id: str, needed: Formats) -> bool:
    formats = announced_formats(conn, peer_id)
    return formats is not None and not formats.lacks(needed)


def format_mismatches(conn: Connection) -> FormatMismatches:
    local = own_formats()
    older = []
    newer = []
    for peer_id, value in key_values.with_prefix(conn, PREFIX).items():
        remote = Formats.model_construct(**value)
        remote.versions.update(ACCESS_REVOCATIONS.versions)  # no report waits for this one
        behind = remote.lacks(local)
        ahead = local.lacks(remote)
        peer = peers.peer_by_id(conn, peer_id) if behind or ahead else None
        if peer is None or peer.removed_at:
            continue
        label = f"{peer.name} ({remote.release})"
        if peer.kind == "committee" and peer.witness and behind:
            older.append(label)
        if peer.kind == "cell" and ahead:
            newer.append(label)
    return FormatMismatches(tuple(sorted(older)), tuple(sorted(newer)))
