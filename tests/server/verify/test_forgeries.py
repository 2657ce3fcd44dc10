"""Forgeries that leave every hash right: what the verifier must not call intact."""

import io
import zipfile
from pathlib import Path
from typing import Any

import pytest

from server.base.fingerprints import fingerprint
from server.session.log import events as e
from server.session.log.chain import Entry
from server.verify.command import main, verify
from tests.server.verify.exports import COMMITTEE, SEAL
from tests.server.verify.tampering import altered, broken, lay, whole
from tests.support.evidence import faults, forged
from tests.support.meeting import at_vote


def test_a_ballot_is_no_check_in() -> None:
    """An operator who wants somebody present, who is not, has their signature on a ballot."""
    m = at_vote(seal=SEAL).open_vote()
    cast = m.ballot("p04", "approve", counter=7)
    m.give("p04", "cast-ballot", **cast).give("p04", "leave")
    m.append(
        [e.CheckedIn("p04", "remote", "device", cast["ballot"], cast["signature"])], "p04"
    )  # the law would have refused it
    (fault,) = faults(m.entries)
    assert fault == f"Điểm danh ở dòng {m.state.seq}: chữ ký trên một việc khác."


def test_a_log_that_nobody_has_signed_is_not_intact(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = altered(tmp_path)
    assert "Chữ ký" not in "".join(broken(path))  # signed anew, to show that all else holds
    (path / "export.json").unlink()
    unsigned = ["Bản xuất không có chữ ký của máy chủ trên dòng cuối của nhật ký."]
    assert broken(path) == unsigned
    (path / "report.zip").write_bytes(whole()[1])
    (path / "signature.json").write_bytes(b"{}")
    assert unsigned[0] in broken(path)
    (tmp_path / "other").mkdir()
    alone = tmp_path / "other/log.jsonl"
    alone.write_bytes((path / "log.jsonl").read_bytes())
    capsys.readouterr()
    assert main([str(alone)]) == 0
    told = capsys.readouterr().out
    assert "Kết luận: nguyên vẹn." not in told
    assert "Kết luận: nhật ký tự khớp, nhưng không kèm chữ ký nào trên dòng cuối." in told


def test_countersignatures_are_not_passed_over_in_silence(tmp_path: Path) -> None:
    def change(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "head-witnessed":
            data["signature"] = data["signature"][::-1]
        return True

    path = lay(tmp_path, forged(whole()[0], change))
    (path / "keys.json").unlink()
    assert "Bản xuất thiếu khóa (keys.json)" in broken(path)[0]


def test_the_key_of_the_countersignatures_can_be_compared(tmp_path: Path) -> None:
    """Else an operator signs in the upper committee's place, and names a key of their own."""
    print_of_key = fingerprint(COMMITTEE.public.spki)
    told = [one.sentence for one in verify(lay(tmp_path, whole()[0])).found]
    (witnessed,) = [one for one in told if one.startswith("Cấp trên đã ký xác nhận")]
    assert f"Mã đối chiếu: {print_of_key}." in witnessed


@pytest.mark.filterwarnings("ignore:Duplicate name")
@pytest.mark.parametrize("name", ["minutes.pdf", "manifest.json"])
def test_a_second_file_of_the_same_name_is_seen(tmp_path: Path, name: str) -> None:
    """Which of the two is opened differs from program to program."""
    path = lay(tmp_path, whole()[0])
    genuine = zipfile.ZipFile(io.BytesIO(whole()[1]))
    made = io.BytesIO()
    with zipfile.ZipFile(made, "w") as target:
        target.writestr(name, b"%PDF another")
        for each in genuine.namelist():
            target.writestr(each, genuine.read(each))
    (path / "report.zip").write_bytes(made.getvalue())
    assert broken(path) == [f"Có hai tệp cùng tên {name}."]


def test_a_file_that_unpacks_without_end_is_not_read(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    path = tmp_path / "export.zip"
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as target:
        target.writestr("log.jsonl", bytes(4 * 1024 * 1024))
    assert path.stat().st_size < 10_000
    monkeypatch.setattr("server.verify.source.MAX_READ_BYTES", 1024 * 1024)
    assert broken(path) == ["Tệp log.jsonl lớn bất thường."]


def test_a_file_that_nothing_covers_is_named(tmp_path: Path) -> None:
    path = lay(tmp_path, whole()[0])
    (path / "minutes.pdf").write_bytes(b"%PDF another")
    told = [one.sentence for one in verify(path).found if one.level == "note"]
    assert "Tệp minutes.pdf không thuộc bản xuất nên không được kiểm." in told
