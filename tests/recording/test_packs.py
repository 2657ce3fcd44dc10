"""Packs keep every file readable through crashes, damage and repair."""

import hashlib
import itertools
import os
import shutil
import zipfile
from contextlib import suppress
from pathlib import Path

import pytest

from recording import packs

FILES = {name: name.upper().encode() * 3 for name in ("camera", "screen", "voice")}
DIGESTS = {name: hashlib.sha256(data).hexdigest() for name, data in FILES.items()}


def filled(folder: Path) -> Path:
    folder.mkdir(exist_ok=True)
    for name, data in FILES.items():
        (folder / name).write_bytes(data)
    return folder


def packed(folder: Path) -> Path:
    """Packs the folder and returns the only file that is left."""
    packs.pack(folder, {name: DIGESTS[name] for name in FILES if (folder / name).exists()})
    [pack] = filter(Path.is_file, folder.rglob("*"))
    return pack


def damaged(folder: Path) -> set[str]:
    names = set(FILES)
    for name, data in FILES.items():
        with suppress(FileNotFoundError):
            if packs.read_file(folder / name) == data:
                names.remove(name)
    return names


def test_pack_is_an_ordinary_zip_file(tmp_path: Path) -> None:
    with zipfile.ZipFile(packed(filled(tmp_path))) as archive:
        assert {name: archive.read(name) for name in archive.namelist()} == FILES
    assert not damaged(tmp_path)


def test_crash_at_any_step_loses_nothing_and_next_run_finishes(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder, crashes, numbers, steps = filled(tmp_path / "live"), [], itertools.count(), []

    def copy_before(owner: object, name: str) -> None:
        real = getattr(owner, name)

        def step(*args, **kwargs):
            steps.append(name)
            crashes.append(shutil.copytree(folder, tmp_path / str(next(numbers))))
            return real(*args, **kwargs)

        monkeypatch.setattr(owner, name, step)

    copy_before(zipfile.ZipFile, "writestr")
    for name in ("fsync", "rename", "unlink"):
        copy_before(os, name)
    packs.pack(folder, DIGESTS)
    monkeypatch.undo()
    assert steps[3:] == ["fsync", "rename", "unlink", "fsync", "fsync", *["unlink"] * 3]
    for crashed in crashes:
        assert not damaged(crashed)
        packed(crashed)
        assert not damaged(crashed)


def test_damage_to_a_pack_costs_only_the_files_that_it_hits(tmp_path: Path) -> None:
    pack = packed(filled(tmp_path))
    data = pack.read_bytes()
    for at in range(len(data)):
        pack = pack.rename(pack.with_stem(str(at)))  # file times are too coarse for this loop
        pack.write_bytes(data[:at] + bytes([data[at] ^ 0xFF]) + data[at + 1 :])
        assert len(damaged(tmp_path)) <= 1, at
        pack.write_bytes(data[:at])
        assert damaged(tmp_path) == {name for name in FILES if FILES[name] not in data[:at]}


def test_file_written_again_replaces_its_damaged_packed_copy(tmp_path: Path) -> None:
    pack = packed(filled(tmp_path))
    pack.write_bytes(pack.read_bytes().replace(b"VOICE", b"NOISE"))
    assert damaged(tmp_path) == {"voice"}
    assert not damaged(filled(tmp_path))
    packs.pack(tmp_path, DIGESTS)
    assert (damaged(tmp_path), os.listdir(tmp_path)) == (set(), [packs.FOLDER])


def test_altered_file_is_not_packed(tmp_path: Path) -> None:
    (filled(tmp_path) / "voice").write_bytes(b"altered")
    packs.pack(tmp_path, DIGESTS)
    assert set(packs.members(tmp_path)) == {"camera", "screen"}
    assert (tmp_path / "voice").read_bytes() == b"altered"


def test_destruction_during_packing_leaves_nothing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = filled(tmp_path / "segments")
    monkeypatch.setattr(os, "fsync", lambda _: shutil.rmtree(folder))
    for _ in range(2):
        with pytest.raises(FileNotFoundError):
            packs.pack(folder, DIGESTS)
    assert not folder.exists()
