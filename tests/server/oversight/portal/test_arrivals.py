"""What came during the session, and what only after: by times alone."""

from datetime import datetime, timedelta

import pytest

from server.base.times import stamp_vi, to_text
from server.documents.reports.bundle import log_as_jsonl
from server.federation.protocol import statements
from server.oversight.verdict.arrivals import KINDS, check_arrival_times, classify_arrivals
from server.session.log.events import SYSTEM, HeadWitnessed
from server.store.ops.downtime import Downtime
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Finding, Findings
from tests.support.meeting import meeting
from voting.signing import PrivateKey

MINUTE = timedelta(minutes=1)
KEY = PrivateKey.generate()  # the committee's


def held() -> list[VerifiedEntry]:
    m = meeting().gather().open().roll_call().wait(1200).to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())


def sorted_at(log: list[VerifiedEntry], after: timedelta, report: timedelta) -> dict[str, int]:
    """How many lines of each kind, when all but the last three came `after` their time."""
    told: dict[int, datetime | None] = {line.seq: line.time + after for line in log[:-3]}
    found = classify_arrivals(log, told, (), log[-1].time + report)
    return {kind: len(getattr(found, kind)) for kind in KINDS if getattr(found, kind)}


def test_the_report_of_a_session_followed_to_its_end_brings_the_last_lines_in_time() -> None:
    log = held()
    found = sorted_at(log, timedelta(seconds=1), timedelta(seconds=12))
    assert found == {"live": len(log) - 3, "closing": 3}
    # A busy server needs most of a minute: that is no doubt, but neither is it "during".
    found = sorted_at(log, timedelta(seconds=50), timedelta(seconds=55))
    assert set(found) == {"live", "closing"}
    assert found["closing"] > 3


def test_lines_held_back_until_the_session_is_over_prove_nothing() -> None:
    """The line to the committee is "down" for the last ten minutes, and comes back after the close
    with another conclusion."""
    m = meeting().gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve")
    before = m.state.seq
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Hết")
    m.give("p01", "conclude", text="Giao đất cho ông A.").wait(600).give("p01", "read-minutes")
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    log = read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())
    told: dict[int, datetime | None] = {
        line.seq: line.time + timedelta(seconds=10) for line in log[:before]
    }
    found = classify_arrivals(log, told, (), log[-1].time + timedelta(seconds=100))
    assert found.late == log[before:]
    assert not found.delayed


def test_a_short_outage_is_told_and_a_long_one_proves_nothing() -> None:
    log = held()
    assert sorted_at(log, 10 * MINUTE, MINUTE)["delayed"] > 0
    found = sorted_at(log, 30 * MINUTE, 30 * MINUTE)
    assert found["late"] > 0
    assert found["late"] + found.get("live", 0) == len(log)


def test_a_clock_that_runs_ahead_leaves_time_to_write_anew() -> None:
    """Each line comes on time by the hour that it bears, and could have waited for three."""
    log = held()
    assert sorted_at(log, -180 * MINUTE, -180 * MINUTE) == {"ahead": len(log)}
    assert "ahead" not in sorted_at(log, -5 * MINUTE, MINUTE)


def test_lines_from_before_times_were_kept_are_told_as_that() -> None:
    log = held()
    told: dict[int, datetime | None] = dict.fromkeys((line.seq for line in log), None)
    assert classify_arrivals(log, told, (), log[-1].time + timedelta(days=1)).undated == log
    # A report that came at once bears witness to what the session ended with.
    assert log[-1] in classify_arrivals(log, told, (), log[-1].time + MINUTE).closing


def countersigned(offset: timedelta) -> tuple[list[VerifiedEntry], dict[int, datetime | None]]:
    """A session followed to its end by a committee whose clock is `offset` ahead of the cell's."""
    m, told = meeting().gather().open(), dict[int, datetime | None]()

    def send() -> None:
        at, seq, head = m.wait(5).now + offset, m.state.seq, m.state.head
        told.update(dict.fromkeys(range(len(told) + 1, seq + 1), at))
        signature = KEY.sign(statements.countersignature("s1", seq, head, at))
        m.append([HeadWitnessed(seq, head, to_text(at), KEY.key_id, signature)], SYSTEM)

    for step in (m.roll_call, m.to_items, m.to_vote, m.voted, m.to_close):
        step()
        send()
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings()), told


@pytest.mark.parametrize(("minutes", "word"), [(4, "chậm"), (-4, "nhanh")])
def test_clocks_that_differ_are_one_note_and_the_times_stay_true(minutes: int, word: str) -> None:
    log, told = countersigned(minutes * MINUTE)
    found = classify_arrivals(log, told, [KEY.public], log[-1].time + 9 * MINUTE)
    assert {seq: found.times[seq] for seq in told} == told
    [note] = [one for one in check_arrival_times(found) if one.level != "ok"]
    assert note.level == "note"
    assert f"{word} hơn đồng hồ máy này khoảng 4 phút" in note.sentence


def test_a_session_written_afterwards_cannot_pass_for_one_with_a_slow_clock() -> None:
    log, told = countersigned(180 * MINUTE)
    found = classify_arrivals(log, told, [KEY.public], log[-1].time + 181 * MINUTE)
    assert found.late == log[:-1]


def sent_at_once(after: timedelta, *off: tuple[int, int]) -> list[Finding]:
    """Everything arrives so long after the close; `off` are minutes from the close."""
    log = held()
    end = log[-1].time
    told: dict[int, datetime | None] = {line.seq: end + after for line in log}
    downtimes = [Downtime(end + begin * MINUTE, end + until * MINUTE) for begin, until in off]
    return list(check_arrival_times(classify_arrivals(log, told, (), end + after, downtimes)))


def test_a_committee_that_was_off_says_so_and_claims_to_have_witnessed_nothing() -> None:
    end = held()[-1].time
    off, missed = sent_at_once(2 * MINUTE, (-9000, -8000), (-30, 2), (500, 600))
    assert off.level == missed.level == "note"
    assert f"từ {stamp_vi(end - 30 * MINUTE)} đến {stamp_vi(end + 2 * MINUTE)}" in off.sentence
    assert f"nhận đủ lúc {stamp_vi(end + 2 * MINUTE)}" in missed.sentence


def test_without_a_record_of_downtime_one_late_delivery_is_not_taken_for_a_slow_clock() -> None:
    [late] = sent_at_once(2 * MINUTE)
    assert late.level == "unchecked"
    assert f"tới {stamp_vi(held()[-1].time + 2 * MINUTE)} máy này mới nhận" in late.sentence


def test_downtime_excuses_neither_what_was_due_before_it_nor_what_came_long_after() -> None:
    assert "unchecked" in {one.level for one in sent_at_once(2 * MINUTE, (-1, 2))}
    assert "unchecked" in {one.level for one in sent_at_once(60 * MINUTE, (-30, 2))}
