"""Describes the other backups in the folder of the one that is being restored."""

import re
import tarfile
from datetime import datetime
from pathlib import Path

from server.base.texts import say
from server.base.times import hour_vi
from server.ops.backup.reader import BackupFailed, open_archive
from voting.translatable import join

MAX_NAMED = 5
_SERIES = re.compile(r"chibo-(.{6})-(interim-)?\d{8}-\d+\.tar")  # with the installation's id


def describe_neighbours(source: Path, newer_than: datetime | None = None) -> list[str]:
    """Returns sentences that name the newer backups beside `source`, or all others."""
    made, unreadable, ours = [], [], _SERIES.fullmatch(source.name)
    for path in sorted(set(source.parent.glob("*.tar")) - {source}, reverse=True):
        theirs = _SERIES.fullmatch(path.name)
        if ours and theirs and ours[1] != theirs[1]:
            continue
        try:
            with open_archive(path) as archive:
                if newer_than is None or archive.made_at > newer_than:
                    made.append((archive.made_at, path.name))
        except (OSError, tarfile.TarError, BackupFailed):
            unreadable.append(path.name)
    dated = [
        join([name, " (", hour_vi(time), ")"], "") for time, name in sorted(made, reverse=True)
    ]
    lists = {"restore.newer" if newer_than else "restore.others": dated}
    return [
        say(text, files=join([*names[:MAX_NAMED], "…" if names[MAX_NAMED:] else ""], ", "))
        for text, names in (lists | {"restore.unreadable": unreadable}).items()
        if names
    ]
