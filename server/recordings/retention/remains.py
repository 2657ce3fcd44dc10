"""Finds where a destroyed recording, document or ballot remains, and until when."""

from collections.abc import Iterator
from datetime import datetime, timedelta
from typing import Any

from server.base.times import vietnam_day
from server.store.archive import remains
from server.store.database import Connection
from server.verify.recording.destruction import remains_sentences


def find_remains(conn: Connection, destroyed_at: datetime, in_bucket: bool) -> dict[str, Any]:
    """Returns the field `remains` of a certificate of destruction."""
    copies = [copy for copy in remains.database_copies(conn) if copy.made_at < destroyed_at]
    days = remains.backup_days(conn)
    return {
        "bucket_versions": in_bucket,
        "database_copies": [{"name": copy.name, "until": _day(copy.expires_at)} for copy in copies],
        "backups_until": _day(destroyed_at + timedelta(days=days)) if days else None,
    }


def describe_remains(conn: Connection, wiped_at: datetime) -> Iterator[str]:
    """Says what remains today. `wiped_at` is when the installation deleted its files and rows."""
    in_bucket = bool(remains.kept_versions(conn))
    return remains_sentences(find_remains(conn, wiped_at, in_bucket))


def _day(time: datetime) -> str:
    return vietnam_day(time).isoformat()
