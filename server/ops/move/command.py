"""`chibo move-database`: moves a stopped installation from SQLite to PostgreSQL.

At most one of the two can start at any moment: the SQLite file is marked as moved before
PostgreSQL commits, and the settings change last. Another run continues after any of these steps.
"""

import os
import pwd
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from datetime import UTC, datetime
from pathlib import Path

from server.base import machine
from server.base.texts import say
from server.config import Config, sqlite_url
from server.ops import settings_file
from server.ops.backup.queries import check_logs
from server.ops.command_log import describe_command
from server.ops.queries import heartbeats
from server.ops.queries.command_entries import write_command
from server.ops.remains.database_copies import KEPT_FOR
from server.ops.setup.command import save, start_command
from server.secret_ballots.tables import box_secret
from server.store import schema
from server.store.database import Connection, Database, moved_marker, without_password
from server.store.installation_keys import (
    default_sqlite_file,
    mark_keys_used,
    registered_id,
    require_keys,
)
from server.store.tables.meeting import session
from server.store.transfer import (
    Report,
    Transfer,
    TransferFailed,
    count_rows,
    locked_source,
    parse_target,
    target_transaction,
)
from signaling.shared.files import exists, is_file

SETTING = "CHIBO_DATABASE_URL"
FILE_SETTING = "CHIBO_DATABASE_URL_FILE"
COMMITTED = "committed"  # the marker's second line; its first is the target


def move_database(
    env: Mapping[str, str], settings: Path | None, target: str | None, report: Report
) -> None:
    """Moves the data and switches the settings file. Raises TransferFailed or ConfigError.

    `target` is a file with the address, an address without a password, or None for the setting.
    """
    config = Config.load(env, at_work=False)
    address = _read_address(target) if target else config.database_url
    parse_target(address)
    Config.load({**env, SETTING: address, FILE_SETTING: ""}, at_work=False)
    source_url = config.database_url
    if source_url == address:
        source_url = sqlite_url(default_sqlite_file(config))
    elif not source_url.startswith("sqlite:"):
        raise TransferFailed(say("move.other_target"))
    user = machine.service_user(config.data_dir)
    if machine.is_serving(config.recording_dir, user):
        raise TransferFailed(say("move.running", seconds=heartbeats.LASTS.seconds))
    with _acting_as(user), closing(Database(source_url)) as database:
        file = Path(str(database.url.database))
        if not exists(file):
            raise TransferFailed(say("move.no_source", file=file))
        with locked_source(database) as source:
            _require_movable(source, config, file)
            mark_keys_used(config)
            report(_move(source, file, address, report))
    if address != config.database_url:
        report(_switch_settings(env, settings, address, user))
    start = start_command(settings or settings_file.DEFAULT, is_running=False)
    if file == default_sqlite_file(config):
        report(say("move.next", command=start, file=file, days=KEPT_FOR.days))
    else:
        report(say("move.next_own_file", command=start, file=file))


def _read_address(target: str) -> str:
    if "://" not in target:
        return settings_file.decode_text(Path(target).read_bytes(), Path(target)).strip()
    url = parse_target(target)
    if url.password or "password" in url.query:
        raise TransferFailed(say("move.password"))
    return target


@contextmanager
def _acting_as(user: str) -> Iterator[None]:
    """Lets root connect and create files as the server will. Only the settings need root."""
    account = pwd.getpwnam(user)
    with ExitStack() as stack:
        if account.pw_uid != os.geteuid():
            stack.callback(os.environ.update, {"HOME": str(Path.home())})
            os.environ["HOME"] = account.pw_dir  # where libpq looks for certificates
            stack.callback(os.setgroups, os.getgroups())
            os.initgroups(user, account.pw_gid)
            stack.callback(os.setegid, os.getegid())
            os.setegid(account.pw_gid)
            stack.callback(os.seteuid, os.geteuid())
            os.seteuid(account.pw_uid)
        yield


def _require_movable(source: Connection, config: Config, file: Path) -> None:
    if registered_id(source) is None:
        raise TransferFailed(say("move.no_source", file=file))
    if (version := schema.current(source)) != schema.head():
        raise TransferFailed(say("move.old_schema", found=version, ours=schema.head()))
    require_keys(source, config)
    if heartbeats.is_server_running(source, datetime.now(UTC)):
        raise TransferFailed(say("move.running", seconds=heartbeats.LASTS.seconds))
    if count_rows(source, box_secret):  # they would never be erased from the old file
        raise TransferFailed(say("move.secret_vote"))


def _move(source: Connection, file: Path, address: str, report: Report) -> str:
    marker = moved_marker(file)
    place = without_password(parse_target(address))
    earlier = marker.read_text("utf-8").splitlines() if exists(marker) else []
    with target_transaction(address) as target:
        arrived = place in earlier and registered_id(target) == registered_id(source)
        if arrived:  # it was compared before the commit, and may have been in use since
            summary = say("move.already", place=place)
        elif earlier not in ([], [place]):
            raise TransferFailed(say("move.outdated", file=file, place=earlier[0]))
        else:
            summary = _copy_and_verify(source, target, place, report)
            write_command(target, datetime.now(UTC), describe_command("move-database"))
            _write_marker(marker, place)
    _write_marker(marker, place, COMMITTED)
    return summary


def _copy_and_verify(source: Connection, target: Connection, place: str, report: Report) -> str:
    transfer = Transfer(source, target, report)
    transfer.copy()
    transfer.compare()
    report(say("move.verifying"))
    if damage := check_logs(target, with_payloads=True):
        raise TransferFailed(say("move.broken_log", what=damage))
    logs = count_rows(target, session)
    return say("move.done", place=place, tables=len(transfer.tables), rows=transfer.rows, logs=logs)


def _write_marker(marker: Path, *lines: str) -> None:
    save(marker, "\n".join(lines) + "\n", pwd.getpwuid(os.geteuid()).pw_name)


def _switch_settings(env: Mapping[str, str], file: Path | None, address: str, user: str) -> str:
    if not (file and is_file(file) and os.access(file.parent, os.W_OK)):
        return say("move.switch_by_hand")
    written = settings_file.read(file)
    if any(env.get(name) != written.get(name) for name in (SETTING, FILE_SETTING)):
        return say("move.switch_by_hand")  # the environment overrides the file
    text = settings_file.decode_text(file.read_bytes(), file)
    save(
        file, settings_file.apply_changes(text, {SETTING: address, FILE_SETTING: None}, file), user
    )
    return say("move.switched", file=file)
