"""`CHIBO_LANG` changes what commands print, and nothing that they write."""

import os
import re
import sqlite3
from contextlib import closing
from pathlib import Path
from types import SimpleNamespace

import pytest

from tests.server.ops.setup.administrator import Administrator
from tests.server.verify.box_evidence import counted_ballots, elected, exported

VIETNAMESE = re.compile("[À-ÖØ-öø-ưẠ-ỹ]")


def test_locale_does_not_change_the_output(admin: Administrator) -> None:
    os.environ["LC_ALL"] = "en_GB.UTF-8"
    assert admin.types("migrate")[1].startswith("Cơ sở dữ liệu đã được nâng lên phiên bản ")


def test_operator_reads_english_and_the_log_stays_vietnamese(
    admin: Administrator, tmp_path: Path
) -> None:
    def types(*words: str, status: int = 0) -> None:
        actual, output = admin.types(*words)
        assert actual == status, output
        assert output
        assert not VIETNAMESE.search(output), output

    backup, restored = str(tmp_path / "backup.tar"), tmp_path / "restored"
    admin.writes("CHIBO_LANG=en", f"CHIBO_KEYS={tmp_path}/keys", f"CHIBO_BACKUP_DIR={tmp_path}/b")
    admin.writes("CHIBO_NAME=Phieng Lot")  # a typed name is printed as it is
    types("migrate")
    types("pair", "fingerprint")
    types("pair", "confirm", "1234", status=1)
    types("rotate-key")
    types("rotate-recording-key")
    types("replace-lost-keys", status=1)
    types("check", status=1)
    types("backup", "--scheduled")
    types("backup", backup)
    admin.writes(f"CHIBO_DATA={restored}")
    types("restore", f"{backup}.missing", status=1)
    types("restore", backup)
    types("take-over")
    types("take-over", "--reviewed")
    types("restore", backup, status=1)
    with closing(sqlite3.connect(restored / "chibo.db")) as conn:
        (subject,) = conn.execute("SELECT subject FROM audit ORDER BY n DESC").fetchone()
    assert subject.endswith("mã thoát 1")


def test_setup_asks_in_the_language_and_writes_the_same_file(
    admin: Administrator, monkeypatch: pytest.MonkeyPatch
) -> None:
    prompts: list[str] = []

    def answer(prompt: str) -> str:
        prompts.append(prompt.replace("Chi bộ bản Nà Lúa", ""))
        return "no"

    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: True))
    monkeypatch.setattr("builtins.input", answer)
    ports, files = [f"{name}={port}" for name, port in admin.ports.items()], set()
    for language in ("vi", "en"):
        os.environ["CHIBO_LANG"] = language
        admin.file.unlink()
        prompts.clear()
        _, output = admin.sets_up("--kind=cell", f"--data={admin.data}", "--operator=X", *ports)
        assert prompts
        for text in (*prompts, output):
            assert bool(VIETNAMESE.search(text)) == (language == "vi"), text
        files.add(admin.file.read_bytes())
    assert len(files) == 1


def test_evidence_is_checked_in_the_language(admin: Administrator, tmp_path: Path) -> None:
    path = str(exported(tmp_path / "export", elected(), counted_ballots(elected())))
    vietnamese = admin.types("verify", path)
    os.environ["CHIBO_LANG"] = "en"
    assert "Procedure followed?" in admin.types("verify", path)[1]
    assert admin.types("verify", "--language=vi", path) == vietnamese
    assert "chibo verify checks the signatures" in admin.types("recount", path)[1]
    assert "who could vote" in admin.types("export-election", path, str(tmp_path / "votes"))[1]
    for command in ("verify", "recount", "export-election"):
        assert not VIETNAMESE.search(admin.types(command, f"{path}.missing")[1])


@pytest.mark.parametrize("place", ["environment", "file", "argument"])
def test_unknown_language_is_refused_and_changes_nothing(admin: Administrator, place: str) -> None:
    os.environ["LC_ALL"] = "C"
    if place == "environment":
        os.environ["CHIBO_LANG"] = "fr"
    if place == "file":
        admin.writes("CHIBO_LANG=fr")
    before = admin.file.read_bytes()
    result = admin.sets_up("CHIBO_LANG=fr") if place == "argument" else admin.types("migrate")
    advice = "Set it to en for English or vi for Vietnamese, or remove it."
    assert result == (1, f"chibo: CHIBO_LANG is 'fr'. {advice}\n")
    assert admin.file.read_bytes() == before
    assert not admin.data.exists()
