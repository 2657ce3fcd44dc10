"""Says which installation a database holds, so that an operator can recognise it."""

from contextlib import closing

from server.base.texts import say
from server.base.times import hour_vi
from server.config import Config
from server.ops.backup.neighbours import describe_backups_of_others
from server.ops.backup.queries import Contents, count_contents, is_in_use
from server.ops.backup.reader import SHORT_ID
from server.store import key_values
from server.store.database import Database
from server.store.installation_keys import has_schema, registered_id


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


def warn_of_other_backups(config: Config) -> str:
    """Returns a warning if the operator may have meant to restore, else "".

    That is so while the database holds nothing, and the backup folder another installation's data.
    """
    folder = config.upkeep.backup_dir
    if folder is None:
        return ""
    installation_id = ""
    with closing(Database(config.database_url)) as database:
        if has_schema(database):
            with database.engine.connect() as conn:
                if is_in_use(conn) or key_values.get(conn, "copy"):
                    return ""
                installation_id = registered_id(conn) or ""
    files = describe_backups_of_others(folder, installation_id[:SHORT_ID])
    return files and say("restore.new_installation", folder=folder, files=files)
