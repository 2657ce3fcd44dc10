import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import pytest

from server.base.scratch import redirect_temporary_files, scratch_file, scratch_folder
from server.http.files import ZipResponse

CRASH = """
import os, pathlib, sys
from server.base.scratch import scratch_file, scratch_folder
data = pathlib.Path(sys.argv[1])
with scratch_folder(data) as folder, scratch_file(data) as file:
    (folder / "voice.webm").write_bytes(b"plaintext")
    file.write(bytes(100_000))
    os._exit(0)
"""


def written(data: Path) -> list[str]:
    return sorted(path.name for path in data.rglob("*") if path.is_file() and path.stat().st_size)


def test_scratch_cleanup_removes_crash_leftovers_but_not_files_in_use(tmp_path: Path) -> None:
    with scratch_folder(tmp_path) as folder:
        (folder / "backup.db").write_bytes(b"rows")
        subprocess.run([sys.executable, "-c", CRASH, tmp_path], check=True)
        assert written(tmp_path) == ["backup.db", "voice.webm"]
        with redirect_temporary_files(tmp_path):
            assert written(tmp_path) == ["backup.db"]
    assert written(tmp_path) == []


def test_libraries_write_their_temporary_files_to_the_data_folder(tmp_path: Path) -> None:
    before = tempfile.gettempdir()
    with redirect_temporary_files(tmp_path), tempfile.NamedTemporaryFile() as file:
        assert Path(file.name).is_relative_to(tmp_path)
    assert tempfile.gettempdir() == before


def test_unusable_scratch_folder_does_not_prevent_startup(tmp_path: Path) -> None:
    (tmp_path / "scratch").touch()
    with redirect_temporary_files(tmp_path):
        assert Path(tempfile.gettempdir()).is_dir()


async def test_aborted_download_closes_its_scratch_file(tmp_path: Path) -> None:
    async def gone(_message: Any = None) -> Any:
        raise RuntimeError

    with scratch_file(tmp_path) as file:
        file.write(b"PK")
    with pytest.raises(RuntimeError):
        await ZipResponse(file, "s1")({"type": "http", "asgi": {"spec_version": "2.4"}}, gone, gone)
    assert file.closed
