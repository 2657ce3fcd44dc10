"""Checks that the nightly backup has what it needs, as the user that runs it."""

import os
import shlex
from collections.abc import Iterator
from functools import partial
from pathlib import Path

from server.base import machine
from server.config import Config
from server.ops.backup.passphrase import MIN_LENGTH
from server.ops.settings_file import BadSettings, decode_text
from server.ops.setup.finding import FAULT, CheckResult, fault, good, note
from server.ops.setup.timeouts import run_with_timeout

ANSWERS = 10.0  # seconds; backups are often on another machine's disk
# Folders that are read-only or private for chibo.service, whatever their permissions.
KEPT_FROM_SERVICE = ("/boot", "/etc", "/home", "/root", "/tmp", "/usr", "/var/tmp")


def check_backups(config: Config) -> Iterator[CheckResult]:
    user, upkeep = machine.service_user(config.data_dir), config.upkeep
    for check_path, path in (
        (_folder, upkeep.backup_dir),
        (_passphrase, upkeep.backup_passphrase_file),
    ):
        if path is None:
            continue
        try:
            yield run_with_timeout(ANSWERS, partial(check_path, path, user))
        except TimeoutError:
            yield fault("disk_silent", path=path)


def _folder(folder: Path, user: str) -> CheckResult:
    nearest = next(path for path in (folder, *folder.parents) if os.path.exists(path))
    params = {"folder": folder, "user": user, "quoted": shlex.quote(str(folder))}
    if not nearest.is_dir():
        return fault("backup_no_folder", file=nearest)
    if os.statvfs(nearest).f_flag & os.ST_RDONLY:
        return fault("backup_read_only", **params)
    if closed := _inaccessible_parent(folder, user):
        return fault("closed_above", name="CHIBO_BACKUP_DIR", path=folder, above=closed, user=user)
    if not all(machine.has_permission(user, right, nearest) for right in "wx"):
        return fault("backup_unwritable" if nearest == folder else "backup_unmakable", **params)
    if machine.has_service() and any(map(folder.is_relative_to, KEPT_FROM_SERVICE)):
        return note("backup_kept_from_service", **params)  # unless somebody changed the unit
    return good("backup_folder", **params)


def _passphrase(file: Path, user: str) -> CheckResult:
    params = {"file": file, "user": user, "quoted": shlex.quote(str(file)), "least": MIN_LENGTH}
    if closed := _inaccessible_parent(file, user):
        name = "CHIBO_BACKUP_PASSPHRASE_FILE"
        return fault("closed_above", name=name, path=file, above=closed, user=user)
    if not os.path.isfile(file):
        return fault("passphrase_missing", **params)
    if not machine.has_permission(user, "r", file):
        return fault("passphrase_unreadable", **params)
    try:
        typed = decode_text(file.read_bytes(), file).strip()
    except BadSettings as error:
        return CheckResult(FAULT, str(error))
    return (
        fault("passphrase_short", **params)
        if len(typed) < MIN_LENGTH
        else good("passphrase", **params)
    )


def _inaccessible_parent(path: Path, user: str) -> Path | None:
    """Returns the topmost parent folder of the path that the user cannot enter, if any."""
    dirs = filter(os.path.isdir, reversed(path.parents))
    return next((parent for parent in dirs if not machine.has_permission(user, "x", parent)), None)
