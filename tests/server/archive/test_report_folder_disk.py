"""An entry of the report folder appears whole and once, wherever its writer stops."""

import os
import shutil
import stat
from collections.abc import Callable
from contextlib import suppress
from itertools import count
from pathlib import Path
from typing import Any

import pytest

from server.archive.report_folder.disk import open_report_folder

FILES = {"report.zip": b"sealed", "index.json": b"{}"}


class Stopped(BaseException):
    """Stands for the end of the process, so nothing cleans up."""


def publish(path: Path) -> None:
    with open_report_folder(path) as folder:
        folder.discard_unfinished()
        folder.publish("s1", FILES, b"marker")


def take(path: Path) -> list[dict[str, bytes]]:
    taken = []
    for entry in path.glob("[!.]*"):
        taken.append({file.name: file.read_bytes() for file in entry.iterdir()})
        shutil.rmtree(entry)
    return taken


def before_call(number: int, action: Callable[[], None], patch: pytest.MonkeyPatch) -> None:
    """Runs the action before the file system call with this number."""
    calls = count(1)

    def wrap(call: Callable[..., Any]) -> Callable[..., Any]:
        def wrapped(*args: Any, **options: Any) -> Any:
            if next(calls) == number:
                action()
            return call(*args, **options)

        return wrapped

    for name in ("mkdir", "fchmod", "fsync", "rename"):
        patch.setattr(os, name, wrap(getattr(os, name)))


@pytest.mark.parametrize("is_overtaken", [False, True])
def test_entry_appears_once_if_its_writer_stops_or_is_overtaken(tmp_path: Path, is_overtaken: bool):
    for call_number in range(1, 19):  # publishing takes 18 calls
        folder = tmp_path / str(call_number)
        folder.mkdir()
        taken = []

        def interrupt(folder: Path = folder, taken: list[Any] = taken) -> None:
            if not is_overtaken:
                raise Stopped
            publish(folder)
            taken.extend(take(folder))

        with pytest.MonkeyPatch.context() as patch:
            before_call(call_number, interrupt, patch)
            with suppress(Stopped, FileNotFoundError):
                publish(folder)
        taken.extend(take(folder))
        publish(folder)
        assert [*taken, *take(folder)] == [FILES], call_number
        assert os.listdir(folder / ".chibo") == ["s1"]


def test_entry_that_is_still_there_stays_if_the_markers_are_deleted(tmp_path: Path):
    publish(tmp_path)
    shutil.rmtree(tmp_path / ".chibo")
    publish(tmp_path)
    assert take(tmp_path) == [FILES]
    publish(tmp_path)
    assert take(tmp_path) == []


def test_folders_group_may_take_entries_under_the_services_umask(tmp_path: Path):
    group = 12345 if os.geteuid() == 0 else os.getegid()
    os.chown(tmp_path, -1, group)
    tmp_path.chmod(0o2770)
    former_mask = os.umask(0o077)
    try:
        publish(tmp_path)
    finally:
        os.umask(former_mask)
    paths = (tmp_path / name for name in ("s1", "s1/report.zip", ".chibo"))
    rights = [(path.stat().st_gid, stat.filemode(path.stat().st_mode)) for path in paths]
    assert rights == [(group, "drwxrwx---"), (group, "-rw-r-----"), (group, "drwx--S---")]


def test_link_in_place_of_the_work_folder_is_not_followed(tmp_path: Path):
    private = tmp_path / "private"
    (private / "partial-1").mkdir(parents=True)
    folder = tmp_path / "reports"
    folder.mkdir()
    (folder / ".chibo").symlink_to(private)
    with pytest.raises(NotADirectoryError):
        publish(folder)
    assert os.listdir(private) == ["partial-1"]
