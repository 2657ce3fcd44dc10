"""Tests that replaying a log detects entries that the session's rules would have refused."""

from collections.abc import Callable
from dataclasses import replace

import pytest

from server.session.log import events
from server.session.minutes.earlier.law0 import first_version_minutes
from server.session.minutes.minutes import text_hash
from tests.server.session.replaying import judged
from tests.support.callers import call, dial, with_callers
from tests.support.meeting import Meeting, at_vote, convened, meeting

FORGED = "command-forged"


def absent_ballot() -> Meeting:
    """Forges a session in which a member who has left casts a ballot."""
    m = at_vote().open_vote().cast("p01", "approve").cast("p02", "approve")
    ballot = m.ballot("p04", "approve", "m1")
    m.give("p04", "leave")
    cast = events.BallotCast(ballot["ballot"], ballot["signature"], "0" * 64)
    m.append([cast], "p04", FORGED)
    return m


def suspended_ballot() -> Meeting:
    """Forges a session in which a suspended member casts a ballot."""
    m = at_vote()
    standing = {"standing": "suspended", "since": "2026-12-01", "document": "Quyết định 15-QĐ/ĐU"}
    m.give("p01", "note-standing", person="p04", **standing).open_vote()
    ballot = m.ballot("p04", "approve", "m1")
    m.append([events.BallotCast(ballot["ballot"], ballot["signature"], "0" * 64)], "p04", FORGED)
    return m


def unannounced() -> Meeting:
    """Forges a session in which a lost vote is not announced and is concluded as passed."""
    m = at_vote().open_vote()
    for person in ("p02", "p03", "p04"):
        m.cast(person, "disapprove")
    m.append([events.VoteClosed("m1", ())], "p01", FORGED)
    m.append([events.ItemFinished("i2", "Chi bộ nhất trí thông qua.")], "p01", FORGED + "2")
    return m


def struck_voter() -> Meeting:
    """Forges a session in which a member's check-in is struck after they voted by hand."""
    m = meeting().gather("p01", "p02", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p02").check_in("p03").give("p03", "mark-in-room", person="p04")
    m.give("p01", "finish-roll-call").to_items().to_vote().open_vote()
    m.give("p03", "enter-hand", motion="m1", person="p04", choice="approve")
    m.append([events.CheckInStruck("p04")], "p03", FORGED)
    return m


def other_minutes() -> Meeting:
    """Forges a session in which the minutes read out differ from the log."""
    m = at_vote().voted(p01="approve", p02="approve", p03="approve")
    m.give("p01", "finish-item", item="i2")
    m.give("p01", "postpone-item", item="i3", reason="Thiếu").give("p01", "conclude", text="Xong")
    m.append([events.MinutesRead("Giao quỹ cho thủ quỹ.", "0" * 64, verbatim=True)], "p01", FORGED)
    return m


def too_few() -> Meeting:
    """Forges a session whose roll call ends with only two of five members present."""
    m = meeting().gather("p01", "p03").open().give("p01", "start-roll-call")
    m.check_in("p01").check_in("p03")
    m.append([events.RollCallFinished(2, 5)], "p01", FORGED)
    return m


def unvouched_caller() -> Meeting:
    m = dial(with_callers().open_vote(), "p04")
    ballot = events.TelephoneBallot(**call(m, "p04"), motion="m1", choice="approve")
    m.append([ballot], events.SYSTEM)
    return m


def by_no_command() -> Meeting:
    m = at_vote()
    m.append([events.ItemPostponed("i2", "Thiếu hồ sơ")], "p01")
    return m


def broken_off() -> Meeting:
    """Forges a session that is called off without a command while a vote is open."""
    m = at_vote().open_vote().cast("p02", "disapprove")
    m.append([events.Abandoned("Mất điện")], "p01")
    return m


@pytest.mark.parametrize(
    ("forged", "kind", "why"),
    [
        (absent_ballot, "ballot-cast", "chưa điểm danh"),
        (suspended_ballot, "ballot-cast", "đang bị đình chỉ sinh hoạt"),
        (unannounced, "item-finished", "biểu quyết"),
        (struck_voter, "check-in-struck", "đã có phiếu biểu quyết"),
        (other_minutes, "minutes-read", "khác với điều đã ghi"),
        (too_few, "roll-call-finished", ""),
        (unvouched_caller, "telephone-ballot", "chưa được xác nhận"),
        (by_no_command, "item-postponed", "không do một việc nào"),
        (broken_off, "abandoned", "không do một việc nào"),
    ],
)
def test_replay_reports_unlawful_entry_with_reason(
    forged: Callable[[], Meeting], kind: str, why: str
) -> None:
    m = forged()
    seq = m.state.seq
    [(level, sentence)] = judged(m)
    assert level == "broken"
    assert sentence.startswith(f"Dòng {seq} ({kind}) là việc mà quy tắc không cho phép: ")
    assert why in sentence


def test_replay_accepts_lawful_session() -> None:
    m = at_vote().voted(p01="approve", p02="approve", p03="disapprove").to_close()
    [(level, _)] = judged(m)
    assert level == "ok"


def test_replay_marks_breach_unchecked_if_log_names_no_procedure_version() -> None:
    m = Meeting(replace(convened(), law=0)).gather("p01", "p03").open()
    m.append([events.SecretaryNamed("p05")], "p01", FORGED)  # who is not there
    [(level, sentence)] = judged(m)
    assert level == "unchecked"
    assert "phiên bản khác" in sentence


def test_replay_detects_online_eligibility_figures_that_contradict_roster() -> None:
    first = convened()
    m = Meeting(replace(first, eligibility=replace(first.eligibility, cannot_meet=1, needed=1)))
    [(level, sentence)] = judged(m)
    assert level == "broken"
    assert "phải có ít nhất 4 trên 6 đồng chí" in sentence


def twice(first: events.Convened) -> events.Convened:
    line = replace(first.roster[3], id="p99")
    return replace(first, roster=(*first.roster, line))


def permitted_later(first: events.Convened) -> events.Convened:
    return replace(first, authorisation=replace(first.authorisation, date="2027-06-01"))


def late_paper(first: events.Convened) -> events.Convened:
    paper = events.DocumentLine(
        id="d1",
        item_id="i2",
        name="Dự thảo nghị quyết",
        pages=1,
        size=10,
        sha256="0" * 64,
        uploaded_at=first.starts_at,
    )
    return replace(first, documents=(paper,))


@pytest.mark.parametrize(
    ("change", "why"),
    [
        (twice, "Danh sách triệu tập"),
        (permitted_later, "ký sau ngày họp"),
        (late_paper, "“Dự thảo nghị quyết” gửi muộn"),
    ],
)
def test_replay_detects_invalid_convening(
    change: Callable[[events.Convened], events.Convened], why: str
) -> None:
    m = Meeting(change(convened()))
    sentence = next(text for level, text in judged(m) if level == "broken")
    assert sentence.startswith("Dòng 1 (convened)")
    assert why in sentence


def test_replay_continues_after_first_unlawful_entry() -> None:
    m = meeting()
    m.append([events.WaitingOpened()], "p01", FORGED)
    m.gather().open()
    m.append([events.SecretaryNamed("p09")], "p01", FORGED + "2")
    first, second = judged(m)
    assert first[1].startswith("Dòng 2 (waiting-opened)")
    assert second[1].startswith(f"Dòng {m.state.seq} (secretary-named)")


def test_replay_accepts_older_minutes_wording_and_marks_altered_text_unchecked() -> None:
    """Older minutes are compared with the wording of their own version."""

    def read(words: str) -> Meeting:
        m = Meeting(replace(convened(), law=0)).gather().open().roll_call().to_items()
        m.to_vote().voted(p01="approve", p02="approve", p03="approve")
        m.give("p01", "finish-item", item="i2")
        m.give("p01", "postpone-item", item="i3", reason="Thiếu").give(
            "p01", "conclude", text="Xong"
        )
        text = first_version_minutes(m.state) + words
        m.append([events.MinutesRead(text, text_hash(text))], "p01", FORGED)
        return m

    assert [level for level, _ in judged(read(""))] == ["ok"]
    renewed = Meeting(replace(convened(), law=0)).gather().open().roll_call().to_items()
    renewed.to_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    assert [level for level, _ in judged(renewed)] == ["ok"]
    [(level, sentence)] = judged(read("Giao quỹ cho thủ quỹ."))
    assert level == "unchecked"
    assert "khác với điều đã ghi" in sentence


@pytest.mark.parametrize("later", [{"law": events.LAW + 1}, {"wording": events.WORDING + 1}])
def test_replay_marks_breach_unchecked_if_session_is_from_newer_release(later: dict[str, int]):
    m = Meeting(replace(convened(), **later)).gather("p01", "p03").open()
    m.append([events.SecretaryNamed("p05")], "p01", FORGED)  # who is not there
    assert [level for level, _ in judged(m)] == ["unchecked"]
