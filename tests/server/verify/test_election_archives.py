"""Tests that `chibo export-election` writes archives that belenios-tool accepts."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from server.cli import main
from tests.server.verify.box_evidence import at_election, counted_ballots, elected, exported
from tests.support import belenios_tool

DOCS = Path(__file__).parents[3] / "docs/reference/secret-ballots.md"


@pytest.fixture(autouse=True)
def kept_umask():
    before = os.umask(0o022)
    yield
    os.umask(before)


@pytest.fixture
def evidence(tmp_path: Path) -> Path:
    return exported(tmp_path / "export", elected(), counted_ballots(elected()))


def export(path: Path, folder: Path) -> int:
    return main(["export-election", str(path), str(folder)])


def test_election_export_writes_counted_ballots_and_result(evidence, tmp_path, monkeypatch, capsys):
    packed = shutil.make_archive(str(tmp_path / "bản xuất"), "zip", evidence)
    monkeypatch.chdir(tmp_path)
    assert main(["export-election", packed]) == 0
    (file,) = Path().glob("*/*.bel")
    assert f"4 phiếu: {file}" in capsys.readouterr().out
    archive = belenios_tool.Archive(file.read_bytes())
    assert archive.payloads("Ballot") == list(counted_ballots(elected()).values())
    assert archive.objects("Result") == [{"result": [[1, 3, 3, 0]]}]


@pytest.mark.needs("belenios-tool")
def test_documented_belenios_commands_verify_exported_election(evidence, tmp_path):
    assert export(evidence, tmp_path / "votes") == 0
    (file,) = tmp_path.glob("votes/*/*.bel")
    assert belenios_tool.check(file.read_bytes()) == [[1, 3, 3, 0]]

    (commands,) = re.findall(r"cd votes/BOX\n(.*?)```", DOCS.read_text("utf-8"), re.DOTALL)
    env = {**os.environ, "PATH": f"{belenios_tool.PROGRAM.parent}:{os.environ['PATH']}"}

    def documented() -> str:
        shell = ["sh", "-ec", commands]
        return subprocess.check_output(shell, cwd=file.parent, env=env, text=True)

    assert documented() == "The sum agrees\n"
    ballot = next(file.parent.glob("ballots/*.json"))
    ballot.write_text(re.sub(r'"response":"\d+"', '"response":"1"', ballot.read_text(), count=1))
    assert f"REFUSED ballots/{ballot.name}" in documented()


@pytest.mark.parametrize(
    ("spoil", "told"),
    [
        (lambda files: files[0].unlink(), "thiếu phiếu của đồng chí"),
        (lambda files: shutil.copy(*files[:2]), "khác với phiếu mà máy đã ký"),
        (lambda files: [file.unlink() for file in files], "không kiểm lại được từng phiếu"),
    ],
    ids=["one is missing", "one is changed", "all are gone"],
)
def test_election_with_missing_or_altered_ballots_is_not_exported(
    evidence, tmp_path, capsys, spoil, told
):
    spoil(sorted(evidence.glob("ballots/*")))
    assert export(evidence, tmp_path / "votes") == 1
    assert told in capsys.readouterr().out
    assert not (tmp_path / "votes").exists()


def test_election_export_explains_why_it_wrote_nothing(evidence, tmp_path, capsys):
    uncounted = exported(tmp_path / "open", at_election().opened(), {})
    changed = shutil.copytree(evidence, tmp_path / "changed") / "log.jsonl"
    changed.write_bytes(changed.read_bytes().replace(b"belenios/1", b"belenios/2"))
    for path, folder, told in (
        (uncounted, tmp_path / "votes", "không có lần bỏ phiếu kín"),
        (changed.parent, tmp_path / "votes", "Nhật ký bị sửa tại dòng"),
        (tmp_path / "absent", tmp_path / "votes", "Không có tệp"),
        (evidence, evidence / "votes", "Xin chọn thư mục khác"),
        (evidence, changed, "là một tệp, không phải thư mục"),
    ):
        assert export(path, folder) == 1
        assert told in capsys.readouterr().err
        assert not folder.is_dir()
