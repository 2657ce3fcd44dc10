"""The marker that keeps a restored database from starting until `chibo take-over`."""

from datetime import datetime

from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.store import key_values
from server.store.database import Connection
from server.store.federation import restore_waits


class StillACopy(Exception):
    """A restored copy was started before taking over. The message tells the operator how to."""


def mark_copy(conn: Connection, made_at: datetime, kind: str = "") -> None:
    """Marks the database as restored from a backup of this time and kind of installation."""
    key_values.put(conn, "copy", {"kind": kind}, made_at)
    restore_waits.set_review_pending(conn, True, made_at)


def explain_wrong_kind(config: Config, backup_kind: str) -> str:
    """Returns a sentence if a committee's backup is on a cell's server or the reverse, else ""."""
    if backup_kind in ("", config.installation_kind):
        return ""
    return say("restore.wrong_kind", theirs=backup_kind, ours=config.installation_kind)


def require_original(conn: Connection, config: Config) -> None:
    """Raises StillACopy if the database is a restored backup not yet declared the live one.

    Demo installations are exempt.
    """
    marker = None if config.demo else key_values.get(conn, "copy")
    if marker:
        details, made_at = marker
        wrong_kind = explain_wrong_kind(config, details.get("kind", ""))
        raise StillACopy(wrong_kind or say("copy.asks", made=hour_vi(made_at)))
