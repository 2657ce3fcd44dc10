"""Stores the data format versions that each peer supports, and finds mismatches with ours."""

from dataclasses import dataclass
from datetime import datetime

from server.federation.protocol.formats import Formats, own_formats
from server.store import key_values
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.peer_releases import FORMATS, is_too_old


@dataclass(frozen=True, slots=True)
class FormatMismatches:
    """The peers whose release differs so that reports must wait, each as "name (release)"."""

    older_committees: tuple[str, ...] = ()
    newer_cells: tuple[str, ...] = ()
    older_cells: tuple[str, ...] = ()  # and lower committees; they are refused


def remember_formats(conn: Connection, peer_id: str, formats: Formats, now: datetime) -> None:
    key_values.put(conn, FORMATS + peer_id, formats.model_dump(), now)


def announced_formats(conn: Connection, peer_id: str) -> Formats | None:
    """Returns the formats that a peer supports, or None before the first exchange."""
    stored = key_values.get(conn, FORMATS + peer_id)
    return Formats.model_construct(**stored[0]) if stored else None


def format_mismatches(conn: Connection) -> FormatMismatches:
    local = own_formats()
    older = []
    newer = []
    refused = []
    for peer_id, value in key_values.with_prefix(conn, FORMATS).items():
        remote = Formats.model_construct(**value)
        behind = remote.lacks(local)
        ahead = local.lacks(remote)
        peer = peers.peer_by_id(conn, peer_id) if behind or ahead else None
        if peer is None or peer.removed_at:
            continue
        label = f"{peer.name} ({remote.release})"
        too_old = is_too_old(conn, peer_id)
        if peer.kind == "committee" and (too_old or (peer.witness and behind)):
            older.append(label)
        elif too_old:
            refused.append(label)
        if peer.kind == "cell" and ahead:
            newer.append(label)
    return FormatMismatches(tuple(sorted(older)), tuple(sorted(newer)), tuple(sorted(refused)))
