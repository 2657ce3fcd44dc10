"""Decides whether a peer's release is too old to exchange records with."""

from server.base.errors import Conflict
from server.base.release import OLDEST_PEER, PEER_FEATURES
from server.store import key_values
from server.store.database import Connection

FORMATS = "formats/"  # prefix of the key of a peer's announced formats; its id follows


class UpgradeRequired(Conflict):
    """Refuses a peer that is too old. The code names the step, as such a peer shows only that."""

    def __init__(self) -> None:
        super().__init__("upgrade_your_chibo_server", release=OLDEST_PEER)


def is_too_old(conn: Connection, peer_id: str) -> bool:
    """Judges by the formats that the peer announced last. False before the first exchange."""
    stored = key_values.get(conn, FORMATS + peer_id)
    return stored is not None and not stored[0]["versions"].keys() >= set(PEER_FEATURES)


def forget_too_old(conn: Connection) -> None:
    """Lifts the refusals in a restored database, as its peers may have upgraded since."""
    for peer_id in key_values.with_prefix(conn, FORMATS):
        if is_too_old(conn, peer_id):
            key_values.forget(conn, FORMATS + peer_id)
