"""Database dumps: copies a live database to a file, verifies and restores it."""

import os
import re
import shlex
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from server.base.command_errors import explain_error
from server.base.error_causes import error_text
from server.base.texts import say
from server.config import Config, sqlite_url
from server.ops.backup.queries import check_integrity
from server.ops.backup.reader import BackupFailed, write_file
from server.secret_ballots.tables import box_secret
from server.store.database import Database
from server.store.schema import upgrade

SQLITE = "chibo.db"  # file name of the dump
POSTGRES = "chibo.dump"  # file name of the dump
_VERSION = re.compile(r"FROM stdin;\n(\w+)\n")


class ProgramFailed(BackupFailed):
    """A PostgreSQL client program failed. The message includes its output."""


def copy_database(config: Config, work: Path) -> Path:
    """Writes a consistent copy of the database, with SQLite's backup API or pg_dump.

    The key parts of secret votes are left out, so that no copy can open a ballot later.
    """
    database = Database(config.database_url)
    try:
        if database.sqlite:
            target = work / SQLITE
            file = Path(str(database.url.database)).resolve().as_uri()  # names may hold # and %
            source = sqlite3.connect(f"{file}?mode=ro", uri=True)
            with source, sqlite3.connect(target) as copy:
                source.backup(copy)
                _remove_key_parts(copy)
            copy.close()
            source.close()
            return target
        target = work / POSTGRES
        without = f"--exclude-table-data={box_secret.name}"
        _run("pg_dump", ["--format=custom", without, f"--file={target}"], database)
        return target
    except sqlite3.Error as error:  # the disk is full, or the file damaged
        raise BackupFailed(explain_error(error) or error_text(error)) from error
    finally:
        database.close()


def _remove_key_parts(copy: sqlite3.Connection) -> None:
    """Securely deletes the secret ballots' key parts from a database copy, if it has the table."""
    if copy.execute("SELECT 1 FROM sqlite_master WHERE name = ?", (box_secret.name,)).fetchone():
        copy.execute("PRAGMA secure_delete=ON")
        copy.execute("DELETE FROM box_secret")


def schema_version_of(copy: Path) -> str:
    """Returns a database copy's schema version. Raises BackupFailed if damaged or not ours."""
    try:
        if copy.name == POSTGRES:
            arguments = ["--file=-", "--data-only", "--table=alembic_version", str(copy)]
            ids = _VERSION.findall(_call("pg_restore", arguments, {}))
        else:  # immutable, so that SQLite creates no files beside the copy
            file = f"{copy.resolve().as_uri()}?mode=ro&immutable=1"
            with closing(sqlite3.connect(file, uri=True)) as conn:
                ids = [row[0] for row in conn.execute("SELECT version_num FROM alembic_version")]
                if conn.execute("PRAGMA quick_check(1)").fetchone() != ("ok",):
                    ids = []
    except (sqlite3.Error, ProgramFailed) as error:
        raise BackupFailed(say("backup.no_database", file=copy)) from error
    if not ids:
        raise BackupFailed(say("backup.no_database", file=copy))
    return str(ids[0])


def roll_back_database(database: Database, copy: Path) -> None:
    """Restores a database that is in use to the state of the copy."""
    if not database.sqlite:
        command = shlex.join(["pg_restore", *_connection_args(database), str(copy)])
        raise BackupFailed(say("upgrade.by_hand", command=command))
    with sqlite3.connect(copy) as source, sqlite3.connect(str(database.url.database)) as target:
        source.backup(target)
    source.close()
    target.close()


def restore_database(config: Config, copy: Path) -> None:
    with closing(Database(config.database_url)) as database:
        if database.sqlite and copy.suffix != ".db":
            raise BackupFailed(say("move.from_postgres"))
        if database.sqlite:
            with copy.open("rb") as file:
                write_file(Path(str(database.url.database)), file)
        elif copy.suffix == ".db":
            _restore_into_postgres(copy, config.database_url)
        else:
            _run("pg_restore", ["--exit-on-error", str(copy)], database)
        upgrade(database)  # it may have been made by an earlier version


def _restore_into_postgres(copy: Path, address: str) -> None:
    """Upgrades an SQLite copy in place and transfers it. A failure leaves the target empty."""
    from server.store import transfer  # loads PostgreSQL's driver

    with closing(Database(sqlite_url(copy))) as database:
        upgrade(database)
        try:
            with (
                transfer.locked_source(database) as source,
                transfer.target_transaction(address) as target,
            ):
                tables = transfer.Transfer(source, target, lambda _progress: None)
                tables.copy()
                tables.compare()
        except transfer.TransferFailed as error:
            raise BackupFailed(error_text(error)) from None


def _connection_args(database: Database) -> list[str]:
    """Returns pg_dump's connection arguments, without the password, which `ps` would show."""
    url = database.url.set(drivername="postgresql")._replace(password=None)
    return ["--no-owner", f"--dbname={url.render_as_string()}"]


def _run(program: str, arguments: list[str], database: Database) -> None:
    password = database.url.password
    env = {"PGPASSWORD": str(password)} if password else {}
    _call(program, [*_connection_args(database), *arguments], env)


def _call(program: str, arguments: list[str], env: dict[str, str]) -> str:
    """Runs a PostgreSQL client program and returns its standard output."""
    command = [program, *arguments]
    env = os.environ | env
    try:
        return subprocess.run(command, env=env, check=True, capture_output=True, text=True).stdout
    except FileNotFoundError:
        raise BackupFailed(say("backup_command.no_program", program=program)) from None
    except subprocess.CalledProcessError as error:
        raise ProgramFailed(f"{program}: {error.stderr.strip()[:300]}") from None


def check_database_copy(copy: Path) -> None:
    if copy.suffix != ".db":
        _call("pg_restore", [f"--file={os.devnull}", str(copy)], {})
        return
    with closing(Database(sqlite_url(copy))) as database:
        if damage := database.write_blocking(check_integrity):
            raise BackupFailed(say("backup.damaged", what=damage))
