"""What came during the session, and what only after: by times alone."""

from datetime import datetime, timedelta

from server.documents.reports.bundle import log_as_jsonl
from server.oversight.verdict.arrivals import check_arrival_times, classify_arrivals
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Findings
from tests.server.session.meeting import meeting

MINUTE = timedelta(minutes=1)


def held() -> list[VerifiedEntry]:
    m = meeting().gather().open().roll_call().wait(1200).to_items().to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    return read_log(log_as_jsonl(m.entries).split(b"\n")[:-1], Findings())


def sorted_at(log: list[VerifiedEntry], after: timedelta, report: timedelta) -> dict[str, int]:
    """How many lines of each kind, when all but the last three came `after` their time."""
    told: dict[int, datetime | None] = {line.seq: line.time + after for line in log[:-3]}
    found = classify_arrivals(log, told, (), log[-1].time + report)
    kinds = ("live", "closing", "delayed", "late", "undated", "ahead")
    return {kind: len(getattr(found, kind)) for kind in kinds if getattr(found, kind)}


def test_the_report_of_a_session_followed_to_its_end_brings_the_last_lines_in_time() -> None:
    log = held()
    found = sorted_at(log, timedelta(seconds=10), timedelta(seconds=12))
    assert found == {"live": len(log) - 3, "closing": 3}
    # A committee whose clock is nearly a minute ahead has them in time too.
    found = sorted_at(log, timedelta(seconds=50), timedelta(seconds=55))
    assert found == {"live": len(log) - 3, "closing": 3}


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


def test_a_clock_that_is_slow_is_named_once() -> None:
    """Nothing tells it from lines that are all held back for as long."""
    log = held()
    told: dict[int, datetime | None] = {line.seq: line.time + 4 * MINUTE for line in log[:-3]}
    found = classify_arrivals(log, told, (), log[-1].time + 4 * MINUTE)
    assert not found.late
    [doubt] = [one for one in check_arrival_times(found) if one.level != "ok"]
    assert doubt.level == "unchecked"
    assert doubt.sentence.startswith("Mọi dòng đều đến chậm 4 phút")
