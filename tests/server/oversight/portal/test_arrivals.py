"""Classifying log entries by when they reached the committee: live, delayed or late."""

from datetime import datetime, timedelta

import pytest

from server.base.times import stamp_vi, to_text
from server.documents.reports.bundle import log_as_jsonl
from server.federation.protocol import statements
from server.oversight.verdict.arrivals import KINDS, check_arrival_times, classify_arrivals
from server.session.log.events import SYSTEM, HeadWitnessed
from server.store.downtime import Downtime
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
    """Counts log entries per arrival class, if all but the last three came `after` late."""
    arrived: dict[int, datetime | None] = {line.seq: line.time + after for line in log[:-3]}
    classes = classify_arrivals(log, arrived, (), log[-1].time + report)
    return {kind: len(getattr(classes, kind)) for kind in KINDS if getattr(classes, kind)}


def test_last_log_entries_arriving_with_prompt_report_are_timely() -> None:
    log = held()
    counts = sorted_at(log, timedelta(seconds=1), timedelta(seconds=12))
    assert counts == {"live": len(log) - 3, "closing": 3}
    # A busy server needs most of a minute: that is no doubt, but neither is it "during".
    counts = sorted_at(log, timedelta(seconds=50), timedelta(seconds=55))
    assert set(counts) == {"live", "closing"}
    assert counts["closing"] > 3


def test_log_entries_withheld_until_after_close_are_late() -> None:
    """The cell fakes an outage for the last ten minutes, then sends a rewritten conclusion."""
    m = meeting().gather().open().roll_call().to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve")
    before = m.state.seq
    m.give("p01", "finish-item", item="i2").give("p01", "postpone-item", item="i3", reason="Hết")
    m.give("p01", "conclude", text="Giao đất cho ông A.").wait(600).give("p01", "read-minutes")
    m.give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash).give("p01", "close")
    log = read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())
    arrived: dict[int, datetime | None] = {
        line.seq: line.time + timedelta(seconds=10) for line in log[:before]
    }
    classes = classify_arrivals(log, arrived, (), log[-1].time + timedelta(seconds=100))
    assert classes.late == log[before:]
    assert not classes.delayed


def test_short_outage_marks_entries_delayed_and_long_outage_late() -> None:
    log = held()
    assert sorted_at(log, 10 * MINUTE, MINUTE)["delayed"] > 0
    counts = sorted_at(log, 30 * MINUTE, 30 * MINUTE)
    assert counts["late"] > 0
    assert counts["late"] + counts.get("live", 0) == len(log)


def test_log_entries_dated_hours_ahead_are_flagged() -> None:
    """A clock that is three hours fast would give the cell three hours to rewrite entries."""
    log = held()
    assert sorted_at(log, -180 * MINUTE, -180 * MINUTE) == {"ahead": len(log)}
    assert "ahead" not in sorted_at(log, -5 * MINUTE, MINUTE)


def test_log_entries_without_arrival_time_are_classified_undated() -> None:
    log = held()
    arrived: dict[int, datetime | None] = dict.fromkeys((line.seq for line in log), None)
    assert classify_arrivals(log, arrived, (), log[-1].time + timedelta(days=1)).undated == log
    # A prompt report still dates the session's last entries.
    assert log[-1] in classify_arrivals(log, arrived, (), log[-1].time + MINUTE).closing


def countersigned(offset: timedelta) -> tuple[list[VerifiedEntry], dict[int, datetime | None]]:
    """Returns a countersigned log and its arrival times, with a clock skew of `offset`."""
    m, arrived = meeting().gather().open(), dict[int, datetime | None]()

    def send() -> None:
        at, seq, head = m.wait(5).now + offset, m.state.seq, m.state.head
        arrived.update(dict.fromkeys(range(len(arrived) + 1, seq + 1), at))
        signature = KEY.sign(statements.countersignature("s1", seq, head, at))
        m.append([HeadWitnessed(seq, head, to_text(at), KEY.key_id, signature)], SYSTEM)

    for step in (m.roll_call, m.to_items, m.to_vote, m.voted, m.to_close):
        step()
        send()
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings()), arrived


@pytest.mark.parametrize(("minutes", "word"), [(4, "chậm"), (-4, "nhanh")])
def test_clock_skew_gives_one_note_and_keeps_arrival_times(minutes: int, word: str) -> None:
    log, arrived = countersigned(minutes * MINUTE)
    classes = classify_arrivals(log, arrived, [KEY.public], log[-1].time + 9 * MINUTE)
    assert {seq: classes.times[seq] for seq in arrived} == arrived
    [note] = [row for row in check_arrival_times(classes) if row.level != "ok"]
    assert note.level == "note"
    assert f"{word} hơn đồng hồ máy này khoảng 4 phút" in note.sentence


def test_session_sent_hours_late_is_not_excused_as_clock_skew() -> None:
    log, arrived = countersigned(180 * MINUTE)
    classes = classify_arrivals(log, arrived, [KEY.public], log[-1].time + 181 * MINUTE)
    assert classes.late == log[:-1]


def sent_at_once(after: timedelta, *off: tuple[int, int]) -> list[Finding]:
    """Returns the findings for a log that arrives whole, `after` the close.

    `off` lists the committee's downtimes, in minutes relative to the close.
    """
    log = held()
    end = log[-1].time
    arrived: dict[int, datetime | None] = {line.seq: end + after for line in log}
    downtimes = [Downtime(end + begin * MINUTE, end + until * MINUTE) for begin, until in off]
    return list(check_arrival_times(classify_arrivals(log, arrived, (), end + after, downtimes)))


def test_log_delayed_by_committee_downtime_gets_only_informational_notes() -> None:
    end = held()[-1].time
    off, missed = sent_at_once(2 * MINUTE, (-9000, -8000), (-30, 2), (500, 600))
    assert off.level == missed.level == "note"
    assert f"từ {stamp_vi(end - 30 * MINUTE)} đến {stamp_vi(end + 2 * MINUTE)}" in off.sentence
    assert f"nhận đủ lúc {stamp_vi(end + 2 * MINUTE)}" in missed.sentence


def test_late_log_without_recorded_downtime_is_marked_unchecked() -> None:
    [late] = sent_at_once(2 * MINUTE)
    assert late.level == "unchecked"
    assert f"tới {stamp_vi(held()[-1].time + 2 * MINUTE)} máy này mới nhận" in late.sentence


def test_committee_downtime_does_not_excuse_log_delays_outside_it() -> None:
    assert "unchecked" in {row.level for row in sent_at_once(2 * MINUTE, (-1, 2))}
    assert "unchecked" in {row.level for row in sent_at_once(60 * MINUTE, (-30, 2))}
