"""A vote on paper, from the election of its board to the sealed report."""

import base64
import json
from typing import Any

import pytest

from server.cli import main
from server.documents.reports.bundle import build_signed_report, pack_report
from server.session.law.replay import replay_findings
from server.session.log.events import DeviceCertified
from server.session.minutes.minutes import minutes_to_read_out
from server.verify.command import verify
from tests.support.evidence import faults, forged, lines
from tests.support.hall import Hall, classified, confirmation, hall, people, photo
from voting.signing import PrivateKey

MARKS = ([8], [6], [5], [2])


def election(**settings: Any) -> Hall:
    """Returns a session electing three committee members, with one of nine voters remote."""
    m = hall("elect_committee", **{"afar": ("p09",), **settings})
    return m.propose("committee", *people(1, 4), seats=3)


def counting() -> Hall:
    return election().board().collected()


def test_chairs_next_step_guides_paper_vote_and_names_blockers():
    def step() -> tuple[str, str | None]:
        shown = m.view("p01").next
        return shown.act.code, shown.blocked and shown.blocked.code

    m = hall("elect_committee")
    assert step() == ("propose_matter", None)
    m.propose("committee", *people(1, 4), seats=3)
    assert step() == ("propose_board", None)
    assert m.not_opened().code == "board_missing"
    m.board()
    assert m.refused("p01", "finish-item", item="i1").code == "item_not_voted"
    assert step() == ("open_paper", None)
    m.collected()
    assert step() == ("announce_paper", "count_not_entered")
    m.give("p06", "enter-count", **m.sheet(*MARKS))
    assert step() == ("announce_paper", "count_not_photographed")
    m.entered(*MARKS).confirm("p06", "p06")
    assert m.refused("p01", "announce", motion="m1").code == "count_not_confirmed"
    m.confirm("p07").press()
    assert step() == ("finish_item", None)
    assert m.view("p09").motion.arithmetic == "3 đồng chí trúng cử (số cần bầu: 3), cần 5/9 phiếu"
    m.holds()


def test_remote_members_count_in_base_but_cannot_vote_on_paper():
    m = election()
    shown = m.view("p09").motion
    assert (shown.state, shown.base, shown.paper.without) == ("proposed", 9, ["p09"])
    m.board().press()
    assert "cast-ballot" not in m.view("p09").may
    assert m.refused("p09", "cast-ballot", **m.ballot("p09", "approve")).code == "vote_on_paper"
    hand = {"motion": "m1", "person": "p02", "choice": "approve"}
    assert m.refused("p03", "enter-hand", **hand).code == "vote_on_paper"


def test_paper_vote_is_refused_with_too_few_in_room():
    refusal = election(afar=tuple(people(5, 9))).not_opened()
    assert (refusal.code, refusal.params["present"]) == ("room_too_few", 4)


def test_latecomer_before_close_gets_paper_ballot_and_counts_present():
    m = election(afar=(), absent=("p09",)).board().press()
    m.give("p03", "mark-in-room", person="p09")
    m.press().entered(*MARKS).confirm().press().holds()
    assert m.state.motions["m1"].counting.sheet.issued == 9
    assert m.refused("p03", "strike-check-in", person="p09").code == "entered_and_voted"


def test_counting_board_needs_two_in_room_non_candidates_with_devices():
    m = election()
    assert m.not_proposed("board", "p06", "p06").code == "names_too_few"
    for unfit in ("p01", "p09"):
        assert m.not_proposed("board", "p06", unfit).code == "not_nameable"
    m.propose("board", "p06", "p07").openly(approve=4)
    assert m.not_opened().code == "board_missing"
    m.board().give("p07", "revoke-device", key_id=m.keys["p07"].key_id)
    assert m.not_opened().code == "board_without_devices"


def test_only_counting_board_enters_and_sees_unconfirmed_count():
    m = election().board().press()
    assert m.refused("p06", "enter-count", **m.sheet(*MARKS)).code == "nothing_to_count"
    assert m.press().refused("p01", "enter-count", **m.sheet(*MARKS)).status == 403
    m.entered(*MARKS).confirm("p06")
    assert [p for p in m.state.members if m.view(p).motion.paper.sheet] == ["p06", "p07"]
    assert m.confirm("p07").view("p09").motion.paper.sheet.valid == 8


def test_inconsistent_paper_count_is_refused_with_figures():
    m = counting()
    for marks, change, words in [
        (MARKS, {"issued": 9}, "Phát ra 9 phiếu, nhưng phòng họp chỉ có 8"),
        (MARKS, {"issued": 7}, "Thu về 8 phiếu, nhiều hơn 7"),
        (MARKS, {"valid": 7}, "cộng lại là 7, khác với 8"),
        (MARKS, {"invalid": 1}, "Đảng viên 01 có 8 phiếu, nhiều hơn 7"),
        (([8], [8], [8], [1]), {}, "là 25; số phiếu hợp lệ chỉ cho được nhiều nhất 24"),
        (MARKS[:3], {}, "Số dòng"),
        (([], [], [], []), {}, "Số dòng"),
    ]:
        assert words in m.refused("p06", "enter-count", **m.sheet(*marks, **change)).reason


def test_correcting_count_invalidates_earlier_confirmations():
    m = counting().entered(*MARKS)
    old = confirmation(m, "p06")
    m.confirm().give("p07", "enter-count", **m.sheet([8], [6], [2], [5]))
    assert m.refused("p01", "announce", motion="m1").params["found"] == 0
    assert m.refused("p06", "confirm-count", **old).code == "count_changed"
    m.give("p07", "enter-count", **m.sheet(*MARKS))
    assert m.refused("p06", "confirm-count", **old).code == "count_changed"
    m.confirm().give("p07", "photograph-sheet", motion="m1", jpeg=photo())
    assert m.motion.counting.confirmed == {}


def test_count_confirmation_must_be_signed_by_own_device():
    m = counting().entered(*MARKS).confirm("p06")
    first, key = confirmation(m, "p06"), m.keys["p06"]
    assert m.refused("p07", "confirm-count", **first).code == "device_not_certified"
    wrong = confirmation(m, "p07") | {"signature": first["signature"]}
    assert m.refused("p07", "confirm-count", **wrong).code == "count_signature_invalid"
    spki = base64.urlsafe_b64encode(key.public.spki).decode().rstrip("=")
    m.append([DeviceCertified("p07", key.key_id, spki, "", "factor", "")], "p07")
    m.keys["p07"] = key
    assert m.refused("p07", "confirm-count", **confirmation(m, "p07")).code == "count_same_device"


def test_invalid_tally_sheet_photo_and_sixth_photo_are_refused():
    m = counting()
    large = base64.b64encode(base64.b64decode(photo()) + bytes(300_000)).decode()
    for unfit in ("", "ảnh", photo(form="PNG"), photo()[:600], photo(-1), photo(4000), large):
        assert m.refused("p06", "photograph-sheet", motion="m1", jpeg=unfit).code == "photo_unfit"
    for number in range(5):
        m.give("p06", "photograph-sheet", motion="m1", jpeg=photo(number))
    refusal = m.refused("p06", "photograph-sheet", motion="m1", jpeg=photo(5))
    assert refusal.code == "photos_too_many"


def test_vote_is_repeated_with_new_board_after_counter_leaves():
    m = counting()
    m.give("p06", "photograph-sheet", motion="m1", jpeg=photo()).give("p07", "leave")
    m.give("p01", "void-vote", motion="m1", reason="Ban kiểm phiếu thiếu người")
    assert m.view("p01").next.act.code == "propose_board"
    m.board("p06", "p08").collected()
    again = m.refused("p06", "photograph-sheet", motion=m.motion.id, jpeg=photo())
    assert again.code == "photo_of_another"
    m.entered([7], [6], [5], [2]).confirm().press().holds()
    assert "lần 2" in minutes_to_read_out(m.state)


def test_result_cannot_be_announced_while_recorder_is_down():
    m = counting().entered(*MARKS).confirm().recorder_stops()
    assert m.refused("p01", "announce", motion="m1").code == "recorder_silent"


def test_paper_vote_appears_in_minutes_report_and_recount(tmp_path, capsys):
    key = PrivateKey.generate()
    m = election(seal=key).board()
    m.on_paper([7], [6], [5], [2], invalid=1)
    package = build_signed_report("s1", m.closed().entries, key)
    for name in ("minutes.html", "report.html"):
        page = package.files[name].decode()
        assert "Phát ra 8 phiếu, thu về 8 phiếu; 7 phiếu hợp lệ, 1 phiếu không hợp lệ." in page
        assert "1 còn lại không được tính nhận phiếu, vẫn tính trong tổng số" in page
    assert "Đảng viên 04\t2\tKhông trúng cử" in m.state.minutes_text
    votes = json.loads(package.files["report.json"])["items"][0]["votes"]
    assert [vote["matter"]["purpose"] for vote in votes] == ["board", "committee"]
    (path := tmp_path / "report.zip").write_bytes(pack_report(package, key.public.spki))
    assert verify(path, replay_findings).intact
    assert main(["recount", str(path), "--sheets", str(tmp_path / "ảnh")]) == 0
    assert "Đảng viên 03: 5 phiếu, trúng cử" in capsys.readouterr().out
    [sheet] = (tmp_path / "ảnh").iterdir()
    assert sheet.read_bytes().startswith(b"\xff\xd8")


def changed(kind: str, change: dict[str, Any] | None) -> list[Any]:
    """Returns a forged log whose last entry of that kind is altered, or removed if None."""
    entries = classified().entries
    last = max(entry.seq for entry in entries if entry.type == kind)

    def forge(old: Any, data: dict[str, Any]) -> bool:
        if old.seq == last:
            for name, value in (change or {}).items():
                data[name] = {**data[name], **value} if isinstance(value, dict) else value
        return old.seq != last or change is not None

    return forged(entries, forge)


@pytest.mark.parametrize(
    ("kind", "change", "words"),
    [
        ("count-entered", {"sheet": {"marks": [[4, 2, 0, 0], [4, 1, 1, 0]]}}, "máy đã ký số liệu"),
        ("count-entered", {"sheet": {"issued": 7}}, "cộng lại không khớp"),
        ("sheet-photographed", {"jpeg": photo()}, "ảnh biên bản không khớp"),
        ("count-confirmed", None, "hai xác nhận"),
        ("count-confirmed", {"statement": {"photo": "0"}}, "chữ ký xác nhận không đúng"),
        ("count-announced", {"verdicts": ["excellent", "excellent"]}, "khác với tính lại"),
        ("vote-opened", {"board": ["p01", "p06", "p07"]}, "không do chi bộ bầu"),
        ("vote-opened", {"slip": None}, "không được biểu quyết trực tuyến"),
        ("vote-closed", None, "ngoài lúc kiểm phiếu"),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_verifier_detects_forged_paper_count(kind, change, words):
    assert any(words in fault for fault in faults(changed(kind, change)))


def test_recount_reports_wrong_result_and_refuses_invalid_log(tmp_path, capsys):
    path = tmp_path / "log.jsonl"
    for kind in ("count-announced", "vote-announced"):
        path.write_bytes(lines(changed(kind, {"passed": False})))
        assert main(["recount", str(path)]) == 1
        assert "1/2 kết quả khớp" in capsys.readouterr().out
    for unfit in (b"", b"{}\n", lines(changed("count-entered", None))):
        path.write_bytes(unfit)
        assert main(["recount", str(path)]) == 2
        assert "không đếm lại được" in capsys.readouterr().err
