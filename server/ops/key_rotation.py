"""Rotates the signing key (`chibo rotate-key`) or replaces lost keys."""

from contextlib import closing
from datetime import datetime

from server.base.keys import (
    FILES,
    ROTATIONS,
    Keyring,
    KeysUnusable,
    create_key_files,
    fingerprint,
    rotate,
)
from server.base.texts import say
from server.base.times import to_text
from server.config import Config
from server.ops.queries import heartbeats
from server.ops.security_log import chain
from server.recordings.keys import age_key
from server.store.accounts import accounts
from server.store.accounts.security_log import write_audit
from server.store.database import Connection, Database
from server.store.meeting import sessions
from server.store.schema import require_current
from signaling.shared.files import exists
from voting.signing import from_base64url
from voting.translatable import join


class RotationRefused(Exception):
    """The key cannot be changed now. The message says what to do first."""


def rotate_key(config: Config, now: datetime) -> str:
    """Rotates the signing key and returns a summary. Raises RotationRefused or KeysUnusable."""
    with closing(Database(config.database_url)) as database:
        database.write_blocking(_require_idle, now)
    change = rotate(config.keys_dir, to_text(now))
    old_fingerprint = fingerprint(from_base64url(change.former))
    new_fingerprint = fingerprint(from_base64url(change.spki))
    return say("key_command.rotated", old=old_fingerprint, new=new_fingerprint)


def require_stopped(conn: Connection, now: datetime) -> None:
    require_current(conn)
    if heartbeats.is_server_running(conn, now):
        raise RotationRefused(say("key_command.running"))


def _require_idle(conn: Connection, now: datetime) -> None:
    require_stopped(conn, now)
    unfinished_titles = sessions.titles(conn, sessions.NOT_ENDED)
    if unfinished_titles:
        names = ", ".join(f"“{title}”" for title in unfinished_titles)
        raise RotationRefused(say("key_command.unfinished", names=names))


def replace_lost_keys(config: Config, now: datetime) -> str:
    """Creates new keys and returns the operator's next steps. Raises RotationRefused.

    The installation keeps its id, people and records. Whatever only the old keys could decrypt is
    lost, including every second factor, and a password alone must not be enough to set a new one.
    So the administrator starts again from the link that `chibo serve` prints, and invites the rest.
    """
    database = Database(config.database_url)
    try:
        installation_id, unfinished_titles = database.write_blocking(_erase_secrets, config, now)
    finally:
        database.close()
    age_key.preserve_derived_key(config.keys_dir)
    for name in (*FILES, ROTATIONS):
        (config.keys_dir / name).unlink(missing_ok=True)  # another installation's, or incomplete
    create_key_files(config.keys_dir, installation_id)
    keys = Keyring.open(config.keys_dir)
    with closing(Database(config.database_url)) as database:
        database.write_blocking(chain.restart, keys, now)
    summary = say("key_command.replaced", fingerprint=fingerprint(keys.seal.public.spki))
    reconvene_advice = (
        say("key_command.convene_again", titles=", ".join(unfinished_titles))
        if unfinished_titles
        else ""
    )
    return join([summary, say("vault.lost_keys"), reconvene_advice, say("key_command.devices")])


def _erase_secrets(conn: Connection, config: Config, now: datetime) -> tuple[str, list[str]]:
    """Erases account secrets. Returns the installation id and the unfinished sessions' titles."""
    require_stopped(conn, now)
    row = accounts.installation_row(conn)
    if row is None:
        raise RotationRefused(say("key_command.empty"))
    if _key_owner(config) == row.id:
        raise RotationRefused(say("key_command.not_lost"))
    accounts.forget_secrets(conn, now)
    write_audit(conn, now, None, "keys.replace", "", command=True)
    return str(row.id), sessions.titles(conn, sessions.NOT_ENDED)


def _key_owner(config: Config) -> str | None:
    """Returns the installation id of the keys on disk, or None if they are missing or unusable."""
    if not any(exists(config.keys_dir / name) for name in FILES):
        return None
    try:
        return Keyring.open(config.keys_dir).installation_id
    except KeysUnusable, ValueError:
        return None
