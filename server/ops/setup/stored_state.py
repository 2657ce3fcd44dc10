"""Reads status from the database that `/readyz` omits, or cannot give while down."""

from collections.abc import Iterator, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from server.base.error_causes import error_text
from server.base.texts import say
from server.config import Config
from server.ops.alarm_texts import describe_gate
from server.ops.backup.contents import warn_of_other_backups
from server.ops.backup.dumps import check_postgres_programs
from server.ops.backup.reader import BackupFailed
from server.ops.backup.schedule import backup_status
from server.ops.queries.host_rules import trusts_any_host
from server.ops.setup.finding import FAULT, CheckResult, fault, good, note
from server.ops.setup.timeouts import run_with_timeout
from server.store import key_values, schema
from server.store.archive import gate
from server.store.database import Database, WrongDatabase, is_missing_file
from server.store.federation import peers
from server.store.installation_keys import require_live_database
from server.store.tables.federation import PeerRow
from signaling.shared.files import exists

ANSWERS = 10.0  # timeout in seconds


@dataclass(frozen=True, slots=True)
class StoredStatus:
    copy_of: datetime | None = None  # the backup's time, if restored and not yet taken over
    backup_problem: str = ""
    peers: Sequence[PeerRow] = ()
    gate_alarms: Sequence[str] = ()  # why destruction or pruning is paused
    copy_kind: str = ""  # of the installation that made that backup, if it is known


def read_stored_status(config: Config) -> StoredStatus:
    """Reads the stored status without writing; empty if the database is unusable or too old."""
    try:
        return run_with_timeout(ANSWERS, partial(_read, config))
    except Exception:  # `check_database` says which of these it is
        return StoredStatus()


def _read(config: Config) -> StoredStatus:
    url = config.database_url
    if is_missing_file(url):
        return StoredStatus()
    with closing(Database(url)) as database, database.engine.connect() as conn:
        copy = None if config.demo else key_values.get(conn, "copy")
        return StoredStatus(
            copy[1] if copy else None,
            backup_status(conn).problem,
            peers.peers(conn),
            describe_gate(gate.reasons(conn, pruning=config.upkeep.backup_dir is not None)),
            copy_kind=copy[0].get("kind", "") if copy else "",
        )


def check_database(config: Config) -> Iterator[CheckResult]:
    """Checks the database's connection and schema version. Skips an SQLite file not yet made."""
    if refusal := _wrong_database(config):
        yield CheckResult(FAULT, refusal)
    if refusal or is_missing_file(config.database_url):
        return
    with closing(Database(config.database_url)) as database:
        place = database.url.render_as_string(hide_password=True)
        try:
            version = run_with_timeout(ANSWERS, partial(_schema_version, database))
            is_open = run_with_timeout(ANSWERS, partial(_asks_no_password, database))
        except Exception as error:  # whatever the driver raises is the finding
            reason = str(getattr(error, "orig", error)).strip().partition("\n")[0] or "timeout"
            if database.sqlite:
                yield fault("database_file", file=database.url.database, reason=reason)
            else:
                yield CheckResult(FAULT, say("serve.database_away", place=place, reason=reason))
            return
    if is_open:
        yield fault("database_no_password", place=place)
    if version in (None, schema.head()):
        yield good("database", place=place)
    elif version and version > schema.head():
        yield fault("database_newer", found=version, needed=schema.head())
    else:
        yield note("database_older", found=version, needed=schema.head())


def check_restore_programs(config: Config) -> Iterator[CheckResult]:
    """Tries PostgreSQL's client programs against the server, as a backup and a restore do."""
    if config.database_url.startswith("sqlite:"):
        return
    with closing(Database(config.database_url)) as database:
        try:
            run_with_timeout(ANSWERS, partial(_schema_version, database))
        except Exception:  # `check_database` reports it
            return
        try:
            run_with_timeout(ANSWERS, partial(check_postgres_programs, database))
        except (BackupFailed, TimeoutError) as error:
            yield fault("restore_programs_fail", reason=error_text(error) or "timeout")
        else:
            yield good("restore_programs")


def read_unrestored_warning(config: Config) -> str:
    """Warns of an empty installation beside backups, as after a failed restore; else ""."""
    try:
        return run_with_timeout(ANSWERS, partial(warn_of_other_backups, config))
    except Exception:  # the checks of the database and of the backup folder say why
        return ""


def _wrong_database(config: Config) -> str:
    """Returns why the server would refuse a moved or empty database. Ignores other faults."""
    with suppress(Exception):
        if exists(config.keys_dir) and exists(config.data_dir):
            with closing(Database(config.database_url)) as database:
                try:
                    run_with_timeout(ANSWERS, partial(require_live_database, config, database))
                except WrongDatabase as refusal:
                    return error_text(refusal)
    return ""


def _schema_version(database: Database) -> str | None:
    with database.engine.connect() as conn:
        return schema.current(conn)


def _asks_no_password(database: Database) -> bool:
    """Whether PostgreSQL admits us, or by its rules anybody, over TCP without a password.

    A Unix socket or a client certificate identifies the caller by itself.
    """
    if database.sqlite or "sslcert" in database.url.query:
        return False
    with database.engine.connect() as conn:
        driver = conn.connection.driver_connection
        assert driver is not None
        if driver.pgconn.hostaddr and not driver.pgconn.used_password:
            return True
        return trusts_any_host(conn)
