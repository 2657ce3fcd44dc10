"""Says which installation a database holds, so that an operator can recognise it."""

from contextlib import closing

from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.ops.backup.queries import Contents, count_contents
from server.ops.backup.reader import SHORT_ID
from server.store.database import Database
from server.store.installation_keys import has_schema


def read_contents(config: Config) -> Contents | None:
    """Returns what the database holds, or None if no installation has started with it."""
    with closing(Database(config.database_url)) as database:
        return database.write_blocking(count_contents) if has_schema(database) else None


def describe_contents(contents: Contents | None) -> str:
    if contents is None:
        return say("restore.never_started")
    return say(
        "restore.installation",
        name=contents.name,
        id=contents.installation_id[:SHORT_ID],
        since=hour_vi(contents.created_at),
        accounts=contents.accounts,
        sessions=contents.sessions,
    )
