"""Upgrades the database to this program's version, and rolls an upgrade back."""

from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

from server.base.scratch import scratch_folder
from server.base.texts import say
from server.base.times import date_vi
from server.config import Config
from server.ops.backup.dumps import (
    POSTGRES,
    SQLITE,
    copy_database,
    roll_back_database,
    schema_version_of,
)
from server.ops.queries import heartbeats
from server.ops.remains.database_copies import AFTER_UPGRADE, BEFORE_UPGRADE, KEPT_FOR
from server.store.database import Database
from server.store.installation_keys import has_schema
from server.store.meeting import sessions
from server.store.schema import current, head, migration_lock, upgrade
from signaling.shared.files import exists


class UpgradeRefused(Exception):
    """An upgrade or rollback is not possible now. The message says why, and what to do first."""


def require_idle(database: Database) -> None:
    """Raises UpgradeRefused if a session is running or the schema is newer than this release."""
    if has_schema(database) and (version := database.write_blocking(current)):
        _require(database, version, "disturbs")


def upgrade_database(config: Config, database: Database, *, at_once: bool = False) -> str:
    """Upgrades the database. Returns what was done and how to undo it, or "".

    Refuses during a session unless `at_once`: a failure would keep its members waiting.
    """
    with migration_lock(
        database
    ):  # held from the first check, so that the copy is not of an already upgraded database
        version = database.write_blocking(current)
        if version is None or version == head() or config.demo:
            upgrade(database)
            return ""
        _require(database, version, "" if at_once else "session")
        saved_copy = _save_database_copy(config, _pre_upgrade_dir(config))
        upgrade(database)
    return say("upgrade.done", found=version, ours=head(), file=saved_copy, days=KEPT_FOR.days)


def _require(database: Database, version: str, session: str) -> None:
    """Raises UpgradeRefused if the schema is newer than this release, or a session is running.

    `session` is the message code for the latter; an empty one skips that check.
    """
    if version > head():
        raise UpgradeRefused(say("upgrade.newer", found=version, ours=head()))
    if session and (titles := database.write_blocking(sessions.titles, sessions.GOING_ON)):
        raise UpgradeRefused(say(f"upgrade.{session}", titles=", ".join(titles)))


def roll_back_upgrade(config: Config, *, at_once: bool = False) -> str:
    """Restores the database from before the last upgrade. Newer data is kept in a file.

    Refuses if a session was held since, unless `at_once`: the server would lose it.
    """
    sqlite = config.database_url.startswith("sqlite:")
    saved_copy = _pre_upgrade_dir(config) / (SQLITE if sqlite else POSTGRES)
    if not exists(saved_copy):
        raise UpgradeRefused(say("upgrade.no_way_back", folder=_pre_upgrade_dir(config)))
    before = schema_version_of(saved_copy)
    with closing(Database(config.database_url)) as database:
        if before >= (
            version := database.write_blocking(current) or ""
        ):  # already rolled back, or never upgraded
            raise UpgradeRefused(say("upgrade.is_back", found=version))
        if database.write_blocking(heartbeats.is_server_running, datetime.now(UTC)):
            raise UpgradeRefused(say("upgrade.stop_first"))
        upgraded = datetime.fromtimestamp(saved_copy.stat().st_mtime, UTC)
        if not at_once and (titles := database.write_blocking(sessions.held_since, upgraded)):
            params = {"day": date_vi(upgraded), "titles": ", ".join(titles)}
            raise UpgradeRefused(say("upgrade.held_since", **params))
        aside = f"{AFTER_UPGRADE}{datetime.now(UTC):%Y%m%d-%H%M%S-%f}"
        newer = _save_database_copy(config, config.data_dir / aside)
        roll_back_database(database, saved_copy)
        version = database.write_blocking(current) or ""
        return say("upgrade.back", found=version, file=newer, days=KEPT_FOR.days)


def _save_database_copy(config: Config, folder: Path) -> Path:
    """Copies the database to the folder. The previous copy stays until this one is complete."""
    with scratch_folder(config.data_dir) as work:
        copy = copy_database(config, work)
        schema_version_of(copy)
        folder.mkdir(mode=0o700, exist_ok=True)
        return copy.replace(folder / copy.name)


def _pre_upgrade_dir(config: Config) -> Path:
    return config.data_dir / BEFORE_UPGRADE
