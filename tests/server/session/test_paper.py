"""A vote on paper, from the election of its board to the sealed report."""

import base64
import json
from typing import Any

import pytest

from server.cli import main
from server.documents.reports.bundle import build_signed_report, pack_report
from server.session.law.replay import replay_findings
from server.session.log import events as e
from server.session.minutes.minutes import minutes_to_read_out
from server.verify.command import verify
from tests.support.evidence import faults, forged, lines
from tests.support.hall import Hall, classified, confirmation, hall, people, photo
from voting.signing import PrivateKey

MARKS = ([8], [6], [5], [2])


def election(**settings: Any) -> Hall:
    """Nine in the base, p09 afar; three seats."""
    m = hall("elect_committee", **{"afar": ("p09",), **settings})
    return m.propose("committee", *people(1, 4), seats=3)


def counting() -> Hall:
    return election().board().collected()


def test_the_chairs_button_leads_through_it_and_says_what_is_missing():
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


def test_those_afar_learn_before_it_opens_that_they_are_in_the_base_and_do_not_vote():
    m = election()
    shown = m.view("p09").motion
    assert (shown.state, shown.base, shown.paper.without) == ("proposed", 9, ["p09"])
    m.board().press()
    assert "cast-ballot" not in m.view("p09").may
    assert m.refused("p09", "cast-ballot", **m.ballot("p09", "approve")).code == "vote_on_paper"
    hand = {"motion": "m1", "person": "p02", "choice": "approve"}
    assert m.refused("p03", "enter-hand", **hand).code == "vote_on_paper"


def test_a_room_that_could_not_carry_the_vote_gets_no_papers():
    refusal = election(afar=tuple(people(5, 9))).not_opened()
    assert (refusal.code, refusal.params["present"]) == ("room_too_few", 4)


def test_who_reaches_the_room_before_the_close_gets_a_paper_and_was_there():
    m = election(afar=(), absent=("p09",)).board().press()
    m.give("p03", "mark-in-room", person="p09")
    m.press().entered(*MARKS).confirm().press().holds()
    assert m.state.motions["m1"].counting.sheet.issued == 9
    assert m.refused("p03", "strike-check-in", person="p09").code == "entered_and_voted"


def test_the_board_is_two_in_the_room_who_are_not_on_the_slip_and_have_devices():
    m = election()
    assert m.not_proposed("board", "p06", "p06").code == "names_too_few"
    for unfit in ("p01", "p09"):
        assert m.not_proposed("board", "p06", unfit).code == "not_nameable"
    m.propose("board", "p06", "p07").openly(approve=4)
    assert m.not_opened().code == "board_missing"
    m.board().give("p07", "revoke-device", key_id=m.keys["p07"].key_id)
    assert m.not_opened().code == "board_without_devices"


def test_only_the_board_counts_and_sees_figures_that_are_not_confirmed():
    m = election().board().press()
    assert m.refused("p06", "enter-count", **m.sheet(*MARKS)).code == "nothing_to_count"
    assert m.press().refused("p01", "enter-count", **m.sheet(*MARKS)).status == 403
    m.entered(*MARKS).confirm("p06")
    assert [p for p in m.state.members if m.view(p).motion.paper.sheet] == ["p06", "p07"]
    assert m.confirm("p07").view("p09").motion.paper.sheet.valid == 8


def test_sums_that_do_not_add_up_are_refused_with_their_numbers():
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


def test_a_correction_undoes_the_confirmations_and_old_ones_do_not_return():
    m = counting().entered(*MARKS)
    old = confirmation(m, "p06")
    m.confirm().give("p07", "enter-count", **m.sheet([8], [6], [2], [5]))
    assert m.refused("p01", "announce", motion="m1").params["found"] == 0
    assert m.refused("p06", "confirm-count", **old).code == "count_changed"
    m.give("p07", "enter-count", **m.sheet(*MARKS))
    assert m.refused("p06", "confirm-count", **old).code == "count_changed"
    m.confirm().give("p07", "photograph-sheet", motion="m1", jpeg=photo())
    assert m.motion.counting.confirmed == {}


def test_a_confirmation_is_signed_by_ones_own_device():
    m = counting().entered(*MARKS).confirm("p06")
    theirs, key = confirmation(m, "p06"), m.keys["p06"]
    assert m.refused("p07", "confirm-count", **theirs).code == "device_not_certified"
    wrong = confirmation(m, "p07") | {"signature": theirs["signature"]}
    assert m.refused("p07", "confirm-count", **wrong).code == "count_signature_invalid"
    spki = base64.urlsafe_b64encode(key.public.spki).decode().rstrip("=")
    m.append([e.DeviceCertified("p07", key.key_id, spki, "", "factor", "")], "p07")
    m.keys["p07"] = key
    assert m.refused("p07", "confirm-count", **confirmation(m, "p07")).code == "count_same_device"


def test_only_a_whole_small_jpeg_is_a_photograph_and_only_so_many():
    m = counting()
    large = base64.b64encode(base64.b64decode(photo()) + bytes(300_000)).decode()
    for unfit in ("", "ảnh", photo(form="PNG"), photo()[:600], photo(-1), photo(4000), large):
        assert m.refused("p06", "photograph-sheet", motion="m1", jpeg=unfit).code == "photo_unfit"
    for number in range(5):
        m.give("p06", "photograph-sheet", motion="m1", jpeg=photo(number))
    refusal = m.refused("p06", "photograph-sheet", motion="m1", jpeg=photo(5))
    assert refusal.code == "photos_too_many"


def test_when_the_board_breaks_up_the_vote_is_repeated_with_another():
    m = counting()
    m.give("p06", "photograph-sheet", motion="m1", jpeg=photo()).give("p07", "leave")
    m.give("p01", "void-vote", motion="m1", reason="Ban kiểm phiếu thiếu người")
    assert m.view("p01").next.act.code == "propose_board"
    m.board("p06", "p08").collected()
    again = m.refused("p06", "photograph-sheet", motion=m.motion.id, jpeg=photo())
    assert again.code == "photo_of_another"
    m.entered([7], [6], [5], [2]).confirm().press().holds()
    assert "lần 2" in minutes_to_read_out(m.state)


def test_nothing_is_announced_unrecorded():
    m = counting().entered(*MARKS).confirm().recorder_stops()
    assert m.refused("p01", "announce", motion="m1").code == "recorder_silent"


def test_minutes_report_verifier_and_recount_carry_it(tmp_path, capsys):
    key = PrivateKey.generate()
    m = election(seal=key).board()
    m.on_paper([7], [6], [5], [2], invalid=1)
    package = build_signed_report("s1", m.closed().entries, key)
    for name in ("minutes.html", "report.html"):
        page = package.files[name].decode()
        assert "Phát ra 8 phiếu, thu về 8 phiếu; 7 phiếu hợp lệ, 1 phiếu không hợp lệ." in page
        assert "1 không ở phòng họp nên không nhận phiếu, vẫn tính trong tổng số" in page
    assert "Đảng viên 04: được bầu 2 phiếu. Kết quả: không trúng cử." in m.state.minutes_text
    votes = json.loads(package.files["report.json"])["items"][0]["votes"]
    assert [vote["matter"]["purpose"] for vote in votes] == ["board", "committee"]
    (path := tmp_path / "report.zip").write_bytes(pack_report(package, key.public.spki))
    assert verify(path, replay_findings).intact
    assert main(["recount", str(path), "--sheets", str(tmp_path / "ảnh")]) == 0
    assert "Đảng viên 03: 5 phiếu, trúng cử" in capsys.readouterr().out
    [sheet] = (tmp_path / "ảnh").iterdir()
    assert sheet.read_bytes().startswith(b"\xff\xd8")


def changed(kind: str, change: dict[str, Any] | None) -> list[Any]:
    """A log in which the last line of that kind is another, or left out."""
    entries = classified().entries
    last = max(line.seq for line in entries if line.type == kind)

    def forge(old: Any, data: dict[str, Any]) -> bool:
        for name, value in (change or {}).items() if old.seq == last else ():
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
def test_the_verifier_names_a_forged_count(kind, change, words):
    assert any(words in fault for fault in faults(changed(kind, change)))


def test_the_recount_names_a_wrong_result_and_refuses_what_is_no_log(tmp_path, capsys):
    path = tmp_path / "log.jsonl"
    for kind in ("count-announced", "vote-announced"):
        path.write_bytes(lines(changed(kind, {"passed": False})))
        assert main(["recount", str(path)]) == 1
        assert "1/2 kết quả khớp" in capsys.readouterr().out
    for unfit in (b"", b"{}\n", lines(changed("count-entered", None))):
        path.write_bytes(unfit)
        assert main(["recount", str(path)]) == 2
        assert "không đếm lại được" in capsys.readouterr().err
