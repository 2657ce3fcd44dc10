"""Checks that the key files and the database belong to the same installation."""

from pathlib import Path

from server.base.keys import FILES, Keyring, KeysUnusable
from server.base.texts import say
from server.config import Config
from server.store.accounts import accounts
from server.store.database import Connection, Database
from server.store.schema import current


def open_keys(config: Config, database: Database) -> Keyring:
    """Opens the keyring, created only at first start. Raises KeysUnusable or Unavailable."""
    if not any((config.keys_dir / name).exists() for name in FILES) and _database_may_exist(
        database
    ):
        database.write_blocking(require_keys, config)
    return Keyring.open(config.keys_dir)


def require_keys(conn: Connection, config: Config) -> None:
    """Raises KeysUnusable unless the keys of this database's installation are there."""
    expected = accounts.installation_id(conn) if current(conn) else None
    if expected is None:
        return
    params = {"folder": config.keys_dir, "ours": expected}
    try:
        on_disk = (config.keys_dir / "installation.id").read_text("ascii").strip()
    except FileNotFoundError:
        raise KeysUnusable(say("keys.none", **params)) from None
    if on_disk != expected:
        raise KeysUnusable(say("keys.of_another", found=on_disk, **params))


def _database_may_exist(database: Database) -> bool:
    """Returns whether the database may exist. Querying a missing SQLite file would create it."""
    return not database.sqlite or Path(str(database.url.database)).exists()
