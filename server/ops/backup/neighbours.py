"""Describes the other backups in the folder of the one that is being restored."""

import tarfile
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from server.base.texts import say
from server.base.times import hour_vi
from server.ops.backup.reader import BackupFailed, installation_in_name, open_archive
from signaling.shared.files import children
from voting.translatable import join

MAX_NAMED = 5


@dataclass(frozen=True, slots=True, order=True)
class Neighbour:
    made_at: datetime
    name: str
    installation: str  # the start of its id; empty if an earlier release did not record it

    def describe(self) -> str:
        return join([self.name, " (", hour_vi(self.made_at), ")"], "")


def describe_neighbours(
    source: Path, installation: str = "", newer_than: datetime | None = None
) -> list[str]:
    """Returns sentences about the backups beside `source`, which is of this `installation`.

    They name that installation's newer backups, or without `newer_than` all of them, and the
    newest backup of each other installation.
    """
    installation = installation or installation_in_name(source.name)
    backups, unreadable = _read_folder(source.parent, skipped=source)
    foreign = [backup for backup in backups if _is_foreign(backup, installation)]
    own = [backup for backup in backups if backup not in foreign]
    if newer_than is not None:
        own = [backup for backup in own if backup.made_at > newer_than]
    files_by_text = {
        "restore.newer" if newer_than else "restore.others": [backup.describe() for backup in own],
        "restore.unreadable": unreadable,
        "restore.foreign": _newest_of_each(foreign),
    }
    return [say(text, files=_shorten(files)) for text, files in files_by_text.items() if files]


def describe_backups_of_others(folder: Path, installation: str) -> str:
    """Names the newest backup of each other installation in the folder; empty if there is none."""
    backups, _ = _read_folder(folder)
    foreign = (
        backup for backup in backups if not installation or backup.installation != installation
    )
    return _shorten(_newest_of_each(foreign))


def _read_folder(folder: Path, skipped: Path | None = None) -> tuple[list[Neighbour], list[str]]:
    """Returns the folder's backups, newest first, and the names of those that cannot be read."""
    backups = []
    unreadable = []
    for path in sorted(children(folder, "*.tar"), reverse=True):
        if path == skipped:
            continue
        try:
            with open_archive(path) as archive:
                backups.append(Neighbour(archive.made_at, path.name, archive.installation))
        except OSError, tarfile.TarError, BackupFailed:
            unreadable.append(path.name)
    return sorted(backups, reverse=True), unreadable


def _is_foreign(backup: Neighbour, installation: str) -> bool:
    return bool(installation and backup.installation) and backup.installation != installation


def _newest_of_each(backups: Iterable[Neighbour]) -> list[str]:
    """Takes backups with the newest first, and describes the first of each installation."""
    newest: dict[str, Neighbour] = {}
    for backup in backups:
        newest.setdefault(backup.installation, backup)
    return [backup.describe() for backup in newest.values()]


def _shorten(names: Sequence[str]) -> str:
    return join([*names[:MAX_NAMED], "…" if names[MAX_NAMED:] else ""], ", ")
