"""Database dumps: copies a live database to a file, verifies and restores it."""

import os
import re
import shlex
import shutil
import sqlite3
import subprocess
from contextlib import closing
from pathlib import Path

from server.base.command_errors import explain_error
from server.base.error_causes import error_text
from server.base.texts import say
from server.config import Config, sqlite_url
from server.ops.backup.queries import check_integrity
from server.ops.backup.reader import BackupFailed, new_file
from server.secret_ballots.tables import box_secret
from server.store.database import Database
from server.store.schema import upgrade

SQLITE = "chibo.db"  # file name of the dump
POSTGRES = "chibo.dump"  # file name of the dump
# pg_restore 17 begins with this setting, which older servers refuse. 0 is the default anyway.
_NEWER_SETTING = "SET transaction_timeout = 0;"
_PREAMBLE = 8192  # bytes of a restore script, within which pg_restore makes its settings
_PG_DUMP = ["--format=custom", "--no-owner"]
_PREAMBLE_ONLY = ["--no-owner", f"--use-list={os.devnull}", "--file=-"]
_PSQL = ["--no-psqlrc", "--quiet", "--single-transaction", "--set=ON_ERROR_STOP=1"]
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
        _run("pg_dump", [*_PG_DUMP, without, f"--file={target}"], database)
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
            ids = _VERSION.findall(_call("pg_restore", arguments).decode())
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
        steps = (
            ["pg_restore", "--no-owner", "--file=-", str(copy)],
            ["sed", f"/^{_NEWER_SETTING}$/d"],
            ["psql", *_PSQL, "--file=-", _address(database)],
        )
        command = " | ".join(map(shlex.join, steps))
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
            with copy.open("rb") as source, new_file(Path(str(database.url.database))) as target:
                shutil.copyfileobj(source, target)
        elif copy.suffix == ".db":
            _restore_into_postgres(copy, config.database_url)
        else:
            _restore_dump(database, copy)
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


def _restore_dump(database: Database, dump: Path) -> None:
    """Runs a dump's script in one transaction, so that a failure leaves the database as it was."""
    script = dump.with_suffix(".sql")
    try:
        _call("pg_restore", ["--no-owner", f"--file={script}", str(dump)])
        with script.open("r+b") as file:
            preamble = _for_older_servers(file.read(_PREAMBLE))
            file.seek(0)
            file.write(preamble)
        _run("psql", [*_PSQL, f"--file={script}"], database)
    finally:
        script.unlink(missing_ok=True)


def _for_older_servers(script: bytes) -> bytes:
    """Blanks the setting that only newer servers know, keeping the script's length."""
    return script.replace(_NEWER_SETTING.encode(), b" " * len(_NEWER_SETTING), 1)


def check_postgres_programs(database: Database) -> None:
    """Dumps and restores with no objects selected, which changes nothing on the server.

    Raises BackupFailed if a program is missing, or its version does not suit the server.
    """
    dump = _run("pg_dump", [*_PG_DUMP, "--exclude-schema=*"], database)
    script = _call("pg_restore", _PREAMBLE_ONLY, stdin=dump)
    _run("psql", [*_PSQL, "--file=-"], database, _for_older_servers(script))


def _address(database: Database) -> str:
    """Returns the connection argument, without the password, which `ps` would show."""
    url = database.url.set(drivername="postgresql")._replace(password=None)
    return f"--dbname={url.render_as_string()}"


def _run(program: str, arguments: list[str], database: Database, stdin: bytes = b"") -> bytes:
    password = database.url.password
    env = {"PGPASSWORD": str(password)} if password else {}
    return _call(program, [_address(database), *arguments], stdin, **env)


def _call(program: str, arguments: list[str], stdin: bytes = b"", **env: str) -> bytes:
    """Runs a PostgreSQL client program and returns its standard output."""
    command = [program, *arguments]
    try:
        result = subprocess.run(
            command, input=stdin, env=os.environ | env, check=True, capture_output=True
        )
    except FileNotFoundError:
        raise BackupFailed(say("backup_command.no_program", program=program)) from None
    except subprocess.CalledProcessError as error:
        reason = error.stderr.decode(errors="replace").strip()[:300]
        raise ProgramFailed(f"{program}: {reason}") from None
    return result.stdout


def check_database_copy(config: Config, copy: Path) -> None:
    """Raises BackupFailed if the copy is damaged, or the installed programs cannot restore it."""
    if copy.suffix != ".db":
        _call("pg_restore", [f"--file={os.devnull}", str(copy)])
        with closing(Database(config.database_url)) as database:
            check_postgres_programs(database)
        return
    with closing(Database(sqlite_url(copy))) as database:
        if damage := database.write_blocking(check_integrity):
            raise BackupFailed(say("backup.damaged", what=damage))
