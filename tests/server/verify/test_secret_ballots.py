"""Tests that an honest secret vote on devices verifies and each forgery is detected."""

import json
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from server.base.times import to_text
from server.session.law.replay import replay_findings
from server.session.log import events
from server.session.log.box_state import text_digest
from server.session.log.chain import Entry
from server.verify.answers import Answers, Outside, Statement
from server.verify.chain import read_log
from server.verify.command import main, verify
from server.verify.counting import recount
from server.verify.files.box_proofs import BallotDestruction
from server.verify.findings import Findings
from server.verify.log.box_reader import ballot_file
from server.verify.log.session_times import session_timeline
from server.verify.recording.coverage import interruption_findings
from server.verify.verdict.answering import answer
from tests.server.verify.box_evidence import (
    KEPT,
    at_election,
    checked,
    counted_ballots,
    elected,
    exported,
)
from tests.support.ballot_box import BoxHall, online
from tests.support.evidence import forged, lines
from tests.support.meeting import Meeting, convened
from voting import belenios
from voting.belenios.ballots import sign_ballot
from voting.signing import PrivateKey, statement_hash

Data = dict[str, Any]


def reported(findings: Findings, level: str = "broken") -> str:
    return " ".join(finding.sentence for finding in findings.found if finding.level == level)


def answers(m: BoxHall, outside: Outside | None = None) -> Answers:
    data = lines(m.entries)
    checks = [*checked(m).found, *replay_findings(data)]
    return answer(read_log(data.splitlines(), Findings()), checks, outside)


def ballot_of(m: BoxHall, person: str) -> str:
    (box,) = (motion.box for motion in m.state.motions.values() if motion.box)
    return box.ballots[person].ballot


def smuggle(m: BoxHall, person: str, text: str, credential: str = "", **change: Any) -> BoxHall:
    """Appends an encrypted ballot to the log, bypassing the server's checks."""
    signed = m.ballot(person, text_digest(text), m.motion.id, **change)
    credential = credential or belenios.credential_of(text)
    fields = signed["ballot"], signed["signature"], statement_hash(signed["ballot"]), credential
    m.stored[text_digest(text)] = text
    m.append([events.BoxBallot(m.motion.id, *fields)], person)
    return m


def test_an_honest_election_verifies_and_is_recounted(tmp_path: Path, capsys) -> None:
    path = exported(tmp_path, elected(), counted_ballots(elected()))
    assert main([str(path)], replay_findings) == 0
    output = capsys.readouterr().out
    assert "cả 4 phiếu đều đúng mẫu; cộng lại thì khớp" in output
    assert "cần 3/5 phiếu; bỏ phiếu kín trên máy, 4 phiếu." in output
    assert "không thuộc bản xuất" not in output
    assert recount.main(path) == 0
    output = capsys.readouterr().out
    assert "Đảng viên 01: 3 phiếu, trúng cử" in output
    assert "cả 4 phiếu đều đúng mẫu" in output


def test_verdict_shows_secret_votes_turnout_result_and_checks() -> None:
    verdict = answers(elected())
    # The session is brief and convened on the spot, and no recorder confirms anything.
    codes = {point.code for point in verdict.points}
    assert codes == {"short", "notice", "no_sound", "no_picture"}
    assert verdict.intact.tone == "good"
    box = verdict.votes[-1].box
    assert box
    assert (box.voted, box.invalid, box.opened_by) == (4, 1, "Đảng viên 04, Đảng viên 05")
    assert [row.figures for row in box.rows] == [
        *["3 phiếu: trúng cử"] * 2,
        "0 phiếu: không trúng cử",
    ]
    assert [(c.tone, c.sentence[:10]) for c in box.checks] == [("good", "Cả 4 phiếu")]
    assert verdict.votes[0].box is None
    (caveat,) = (ground for ground in verdict.lawful.grounds if ground.code == "one_operator")
    assert "có thể bị lộ, dù ban kiểm phiếu làm đúng" in caveat.sentence


def test_namesakes_are_distinguished_in_verdict_and_recount(tmp_path: Path, capsys) -> None:
    m = online("elect_committee", 5, names={2: "Lò Văn An", 3: "Lò Văn An"})
    m.propose("delegates", "p01", "p02", "p03", seats=2).board("p04", "p05")
    m.opened().marked(*[KEPT] * 4).press().counted().press().closed()
    box = answers(m).votes[-1].box
    assert box
    assert [row.name for row in box.rows][1:] == ["Lò Văn An (số 2)", "Lò Văn An (số 3)"]
    assert recount.main(exported(tmp_path, m, counted_ballots(m))) == 0
    assert "Lò Văn An (số 3): 0 phiếu" in capsys.readouterr().out


def test_motion_about_namesake_includes_roster_number() -> None:
    m = online("discipline", 5, names={2: "Lò Văn An", 3: "Lò Văn An"}).propose("reprimand", "p03")
    assert "Lò Văn An (số 3)" in m.state.motions["m1"].text
    assert not [
        finding for finding in replay_findings(lines(m.entries)) if finding.level == "broken"
    ]


def test_secret_vote_on_devices_is_doubted_until_a_recovered_voter_confirms() -> None:
    m = at_election()
    recovery = events.AccountRecovered("p02", to_text(m.now), "call", "Bí thư", "Phó bí thư")
    m.append([recovery], events.SYSTEM)
    m.certify("p02")
    m.on_devices(KEPT, KEPT, KEPT)
    m.closed()
    confirmed = Outside(statements={"p02": Statement("confirmed", "device")})
    assert answers(m, Outside(asked=True)).witnesses.tone == "doubt"
    assert answers(m, confirmed).witnesses.tone == "open"


def test_no_confirmation_settles_a_secret_vote_on_devices() -> None:
    m = elected()
    statements = dict.fromkeys(m.state.members, Statement("confirmed", "device"))
    verdict = answers(m, Outside(statements=statements))
    assert (verdict.witnesses.tone, verdict.witnesses.pending) == ("open", False)
    assert "vẫn chưa khẳng định được 1 kết quả" in verdict.witnesses.sentence
    assert (verdict.votes[-1].confirmed, verdict.votes[-1].confirmable) == (0, False)


@pytest.mark.parametrize(
    ("change", "says"),
    [
        (lambda _: None, "thiếu phiếu của đồng chí Đảng viên 02"),
        (lambda text: text + b"\n", "phiếu của đồng chí Đảng viên 02 khác với"),
        (lambda _: b"\xff\xfe", "phiếu của đồng chí Đảng viên 02 khác với"),
    ],
)
def test_missing_or_altered_ballot_file_is_reported_with_voter(
    tmp_path: Path, capsys, change: Callable[[bytes], bytes | None], says: str
) -> None:
    m = elected()
    file = exported(tmp_path, m, counted_ballots(m)) / ballot_file(ballot_of(m, "p02"))
    other = change(file.read_bytes())
    file.unlink() if other is None else file.write_bytes(other)
    findings = verify(tmp_path)
    assert says in reported(findings)
    assert "đều đúng mẫu" not in reported(findings, "ok")
    assert recount.main(tmp_path) == 1
    assert says in capsys.readouterr().out


def test_missing_ballots_without_a_record_of_destruction_are_only_not_enclosed(
    tmp_path: Path,
) -> None:
    m = elected()
    findings = checked(m, ballots={})
    assert "không kèm các phiếu, cũng không có ghi nhận đã hủy" in reported(findings, "unchecked")
    assert not reported(findings, "erased")
    assert not findings.first_break
    assert recount.main(exported(tmp_path, m, {})) == 2


@pytest.mark.parametrize("automatic", [False, True], ids=["approved", "by release 0.5.0"])
def test_recorded_destruction_of_ballots_counts_only_after_a_year(automatic: bool) -> None:
    m = elected()
    too_early = BallotDestruction(m.now + timedelta(days=364), automatic)
    early = checked(m, ballots={}, destructions=[too_early])
    assert "phải lưu đến hết ngày" in reported(early, "unchecked")
    in_time = BallotDestruction(m.now + timedelta(days=367), automatic)
    gone = checked(m, ballots={}, destructions=[in_time])
    assert "ghi là đã hủy phiếu" in reported(gone, "erased")
    assert not reported(gone, "unchecked")
    log = read_log(lines(m.entries).splitlines(), Findings())
    assert answer(log, gone.found).intact.headline == "Đã hủy một phần"


def test_uncounted_ballot_file_is_noted_as_not_checked(tmp_path: Path) -> None:
    assert "không thuộc bản xuất" in reported(
        verify(exported(tmp_path, elected(), elected().stored)), "note"
    )


def changing(kind: str, change: Callable[[Data], object], **only: str) -> list[Entry]:
    """Returns the election's log with the first entry of that kind changed or dropped."""
    done = []

    def apply(old: Entry, data: Data) -> bool:
        if old.type != kind or done or not only.items() <= data.items():
            return True
        done.append(old.seq)
        return change(data) is not False

    return forged(elected().entries, apply)


def first_ballot() -> str:
    return next(iter(elected().stored))


def one_more(data: Data) -> None:
    data["sheet"]["marks"][2][0] += 1


def other_result(data: Data) -> None:
    one_more(data)
    data["result"] = data["result"].replace("0]]", "1]]")


def other_share(data: Data) -> None:
    share = json.loads(data["share"])
    share["decryption_factors"][0].reverse()
    data["share"] = json.dumps(share, separators=(",", ":"))


def signature_of(place: int) -> Callable[[Data], None]:
    return lambda data: data["signatures"][place].update(
        signature=data["signatures"][3]["signature"]
    )


FORGERIES: list[tuple[str, Callable[[Data], object], dict[str, str], str]] = [
    ("box-requested", lambda d: d.update(attempt=2), {}, "mã hòm phiếu không phải"),
    ("box-requested", lambda d: d.update(board=["p02", "p05"]), {}, "không do chi bộ bầu"),
    ("box-requested", lambda d: d.update(threshold=1), {}, "cần để mở hòm phiếu không đúng"),
    ("box-requested", lambda d: d["slip"]["names"].reverse(), {}, "mẫu phiếu trên máy không đúng"),
    ("box-keyed", lambda d: d["signatures"].pop(1), {}, "không có đủ chữ ký"),
    ("box-keyed", signature_of(0), {}, "chữ ký của máy chủ chi bộ"),
    ("box-keyed", signature_of(1), {}, "chữ ký của máy chủ cấp trên"),
    ("box-keyed", signature_of(2), {}, "chữ ký của đồng chí Đảng viên 04 trên khóa"),
    ("box-keyed", lambda _: False, {}, "không đúng trình tự bỏ phiếu kín"),
    ("vote-opened", lambda d: d["slip"]["names"].reverse(), {"motion": "m1"}, "mẫu phiếu khác"),
    ("box-ballot", lambda d: d.update(signature="A" * 86), {}, "đồng chí Đảng viên 01 ở dòng"),
    ("box-ballot", lambda _: False, {}, "Phiếu của đồng chí Đảng viên 01 ở dòng"),
    ("box-closed", lambda d: d["counted"].pop(1), {}, "đồng chí Đảng viên 02 bị bỏ sót"),
    ("box-closed", lambda d: d["counted"].append(d["counted"][0]), {}, "được tính hai lần"),
    (
        "box-closed",
        lambda d: d["counted"].__setitem__(0, ["p01", first_ballot()]),
        {},
        "đồng chí Đảng viên 01 bị bỏ sót, thay",
    ),
    ("box-share", lambda _: False, {"trustee": "p05"}, "khi chưa đủ hai máy chủ và ban"),
    ("box-share", lambda _: False, {"trustee": "committee"}, "khi chưa đủ hai máy chủ và ban"),
    ("box-share", other_share, {"trustee": "p04"}, "chữ ký mở hòm phiếu của đồng chí Đảng viên 04"),
    ("box-share", other_share, {"trustee": "cell"}, "không đúng với khóa của mình"),
    ("box-share", lambda d: d.update(tally="0" * 64), {}, "đã mở một tổng số phiếu khác"),
    ("box-counted", one_more, {}, "số phiếu ghi trong nhật ký khác"),
    ("box-counted", other_result, {}, "kết quả ghi trong nhật ký khác"),
    ("box-counted", lambda d: d.update(tally="[]"), {}, "đã mở một tổng số phiếu khác"),
    ("box-counted", lambda d: d["sheet"].update(returned=5), {}, "số phiếu thu về khác"),
    ("count-announced", lambda d: d["verdicts"].reverse(), {}, "kết quả công bố khác"),
]


@pytest.mark.parametrize(
    ("kind", "change", "only", "says"), FORGERIES, ids=[case[0] for case in FORGERIES]
)
def test_forged_ballot_box_entry_is_detected_despite_valid_chain(
    kind: str, change: Callable[[Data], object], only: dict[str, str], says: str
) -> None:
    assert says in reported(checked(elected(), changing(kind, change, **only)))


def test_tally_of_substituted_ballots_is_detected_despite_valid_shares(tmp_path: Path) -> None:
    m = at_election().opened().marked(KEPT, KEPT, KEPT).press()
    texts = [m.encrypted([None, None, 0]) for _ in range(3)]
    m.sum = lambda: belenios.add_up(m.key.public, texts)
    m.counted().press()
    for on_arrival in (False, True):
        faults = reported(checked(m, proved_on_arrival=on_arrival))
        assert faults.endswith("tổng đã mở không phải tổng của các phiếu trong hòm.")
    assert recount.main(exported(tmp_path, m, m.stored)) == 1


def test_signed_ballot_with_invalid_proofs_is_detected() -> None:
    m = at_election().opened().marked(KEPT, KEPT, KEPT)
    stolen = json.loads(m.stored[ballot_of(m, "p01")])["answers"]
    smuggle(m, "p04", sign_ballot(m.key.public, stolen, 7, m.random)).press()
    m.counted().press()
    assert not reported(checked(m, proved_on_arrival=True)), (
        "a server's own check leaves proofs out"
    )
    assert "phiếu của đồng chí Đảng viên 04 không đúng mẫu" in reported(checked(m))


def test_copy_of_superseded_ballot_is_detected_under_any_credential() -> None:
    def copied(credential: str) -> str:
        m = at_election().opened().mark("p01", KEPT)
        text = m.stored[ballot_of(m, "p01")]
        smuggle(m.marked(KEPT, KEPT), "p04", text, credential).press()
        return reported(checked(m.counted()))

    assert "Đảng viên 04 chép từ phiếu của đồng chí Đảng viên 01" in copied("")
    assert "Đảng viên 04 mang mã khác" in copied("1" * 64)


def test_verifier_flags_secret_ballot_not_chained_to_voters_previous_ballot() -> None:
    m = at_election().opened()
    smuggle(m, "p02", m.encrypted(KEPT), previous=None)
    assert "Đảng viên 02 ở dòng" in reported(checked(m))


def test_ballot_from_non_voting_member_is_detected() -> None:
    m = at_election().opened()
    smuggle(m, "p06", m.encrypted(KEPT))
    assert "không thuộc diện biểu quyết" in reported(checked(m))


def test_altered_log_marks_ballot_checks_as_inconclusive() -> None:
    entries = changing("count-announced", lambda d: d["verdicts"].reverse())
    log = read_log(lines(entries).splitlines(), Findings())
    box = answer(log, checked(elected(), entries).found).votes[-1].box
    assert box
    assert [check.tone for check in box.checks] == ["open"]


def test_decrypting_fewer_than_minimum_ballots_is_detected() -> None:
    m = at_election().opened().marked(KEPT, KEPT)
    closing = [
        events.VoteClosed(m.motion.id, ()),
        events.BoxClosed(m.motion.id, m.box.id, m.box.counted),
    ]
    m.append(closing, "p01")
    m.append([m.share_of("cell")], events.SYSTEM)
    assert "mở hòm phiếu khi chỉ có 2 phiếu" in reported(checked(m))


def test_device_ballot_without_permitting_ruling_is_detected() -> None:
    m = elected()
    barred = Meeting(convened(mode="online"))
    rules = json.loads(barred.entries[0].body)["data"]
    entries = changing(
        "convened", lambda d: d.update({n: rules[n] for n in ("rules", "rule_version")})
    )
    assert "cấp trên chưa cho phép bỏ phiếu kín trên máy" in reported(checked(m, entries))


def test_committee_key_share_is_unchecked_if_signer_unknown_broken_if_cell_own() -> None:
    other = [PrivateKey.generate().public]
    assert "ghi là của máy chủ cấp trên" in reported(
        checked(elected(), committee=other), "unchecked"
    )
    m = at_election()
    m.committee_key = m.cell_key
    assert "do chính máy chủ chi bộ giữ" in reported(checked(m.opened()))


def test_voiding_decrypted_secret_vote_is_flagged_with_its_counts() -> None:
    m = at_election().opened().marked(KEPT, KEPT, KEPT).press().counted()
    m.give("p01", "void-vote", motion="m1", reason="Nhầm").give("p01", "repeat-vote", motion="m1")
    m.on_devices(*[[None, 0, 0]] * 3)
    verdict = answers(m.closed())
    assert (verdict.intact.tone, verdict.lawful.tone) == ("good", "doubt")
    assert "Khi hủy, hòm phiếu đã mở" in verdict.lawful.sentence
    assert sum("bị hủy" in ground.sentence for ground in verdict.lawful.grounds) == 1
    assert "Đảng viên 02: 3 phiếu; Đảng viên 03: 0 phiếu" in verdict.lawful.sentence


def test_vote_opened_by_server_without_chairs_order_is_detected() -> None:
    m = elected()
    entries = [replace(x, actor="system") if x.type == "vote-opened" else x for x in m.entries]
    faults = reported(checked(m, forged(entries, lambda *_: True)))
    assert faults.count("(vote-opened) không do người có quyền ghi") == 2


def test_ballot_marking_pause_is_no_recording_gap_until_vote_ends() -> None:
    def held(after: int) -> tuple[BoxHall, str]:
        m = at_election().opened().marked(KEPT, KEPT, KEPT)
        began = m.state.opened_at.timestamp()
        heard = {"start_utc_ms": began * 1000, "duration_ms": (m.now.timestamp() - began) * 1000}
        m.give("p04", "show-slip", motion="m1").wait(240).press().counted().press()
        session = session_timeline(
            read_log(lines(m.wait(after).closed().entries).splitlines(), Findings())
        )
        assert session
        records = [
            {"type": "segment", "track": "a", "kind": "audio", "participant": "p01.1", **heard}
        ]
        findings = interruption_findings(session, records)
        return m, " ".join(finding.sentence for finding in findings)

    m, gaps = held(0)
    assert "không có hình, tiếng" not in gaps
    assert "không có hình, tiếng" in held(100)[1]
    (pause,) = (ground for ground in answers(m).witnesses.grounds if ground.code == "slip_pause")
    assert pause.tone == "info"
    assert "4 đồng chí tạm dừng trong lúc mở phiếu kín, lâu nhất 4 phút" in pause.sentence
