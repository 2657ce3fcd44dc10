"""Says where a destroyed recording, document or ballot remains, and until when."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from server.base.texts import say
from server.base.times import date_vi
from server.store.archive import remains
from server.store.database import Connection


def describe_remains(conn: Connection, wiped_at: datetime) -> Iterator[str]:
    """`wiped_at` is when the installation deleted its own files and rows."""
    if remains.kept_versions(conn):
        yield say("remains.versions")
    for copy in remains.database_copies(conn):
        if copy.made_at < wiped_at:
            yield say("remains.database", name=copy.name, day=date_vi(copy.expires_at))
    if days := remains.backup_days(conn):
        yield say("remains.backups", day=date_vi(wiped_at + timedelta(days=days)))
    yield say("remains.outside")
