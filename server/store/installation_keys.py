"""Checks that the key files and the database belong to the same installation."""

from contextlib import closing, suppress
from pathlib import Path

from sqlalchemy import make_url

from server.base.errors import Unavailable
from server.base.keys import FILES, Keyring, KeysUnusable, write_secret
from server.base.texts import say
from server.config import Config, sqlite_url
from server.store.accounts import accounts
from server.store.database import (
    Connection,
    Database,
    WrongDatabase,
    is_missing_file,
    moved_marker,
    without_password,
)
from server.store.schema import current
from signaling.shared.files import exists

USED = "used.id"  # in the key folder: the installation's id, once a database holds it


def open_keys(config: Config, database: Database) -> Keyring:
    """Opens the keyring, created only at first start.

    Raises KeysUnusable, WrongDatabase or Unavailable.
    """
    with suppress(Unavailable):  # the caller's first query reports it
        require_live_database(config, database)
    has_keys = any(exists(config.keys_dir / name) for name in FILES)
    if not has_keys and not is_missing_file(database.url):
        database.write_blocking(require_keys, config)
    return Keyring.open(config.keys_dir)


def require_keys(conn: Connection, config: Config) -> None:
    """Raises KeysUnusable unless the keys of this database's installation are there."""
    expected = registered_id(conn)
    if expected is None:
        return
    params = {"folder": config.keys_dir, "ours": expected}
    try:
        on_disk = (config.keys_dir / "installation.id").read_text("ascii").strip()
    except FileNotFoundError:
        raise KeysUnusable(say("keys.none", **params)) from None
    if on_disk != expected:
        raise KeysUnusable(say("keys.of_another", found=on_disk, **params))


def registered_id(conn: Connection) -> str | None:
    """Returns the id of the database's installation, or None before its first start."""
    return accounts.installation_id(conn) if current(conn) else None


def require_live_database(config: Config, database: Database) -> None:
    """Raises WrongDatabase if the database was moved, or is empty although the keys are used."""
    database.require_not_moved()
    may_be_used = exists(config.keys_dir / USED) or _other_sqlite_file(config)
    if may_be_used and _read_registered_id(database) is None:
        require_unused_keys(config)


def require_installation(config: Config) -> None:
    """Raises WrongDatabase if the database is missing or has no tables. Creates no file."""
    with closing(Database(config.database_url)) as database:
        database.require_not_moved()
        if has_schema(database):
            return
    require_unused_keys(config)  # which knows more about a database that is lost or misnamed
    raise WrongDatabase(say("move.no_installation", place=without_password(database.url)))


def has_schema(database: Database) -> bool:
    if is_missing_file(database.url):
        return False
    with database.translate_errors(writing=False), database.engine.connect() as conn:
        return current(conn) is not None


def require_unused_keys(config: Config) -> None:
    """Raises WrongDatabase unless the keys may begin an installation in an empty database."""
    if config.demo or not (ours := _read_id(config.keys_dir / "installation.id")):
        return
    place = without_password(make_url(config.database_url))
    used = _read_id(config.keys_dir / USED) == ours
    if file := _other_sqlite_file(config):  # the only sign that earlier releases left
        with closing(Database(sqlite_url(file))) as other:
            if _read_registered_id(other) == ours:
                if not exists(moved_marker(file)):
                    raise WrongDatabase(say("move.not_moved", place=place, file=file))
                used = True
    if used:
        raise WrongDatabase(say("move.empty", place=place, folder=config.keys_dir))


def mark_keys_used(config: Config) -> None:
    """Records that a database has committed this installation, unless the folder is read-only."""
    marker = config.keys_dir / USED
    with suppress(OSError):
        if _read_id(marker) != (ours := _read_id(config.keys_dir / "installation.id")):
            marker.unlink(missing_ok=True)
            write_secret(marker, ours.encode())


def default_sqlite_file(config: Config) -> Path:
    return config.data_dir / "chibo.db"


def _other_sqlite_file(config: Config) -> Path | None:
    """Returns the data folder's database, if it exists and the settings name another."""
    file = default_sqlite_file(config)
    return file if make_url(config.database_url).database != str(file) and exists(file) else None


def _read_id(file: Path) -> str:
    try:
        return file.read_text("ascii", "replace").strip()
    except FileNotFoundError:
        return ""


def _read_registered_id(database: Database) -> str | None:
    if is_missing_file(database.url):
        return None
    with database.translate_errors(writing=False), database.engine.connect() as conn:
        return registered_id(conn)
