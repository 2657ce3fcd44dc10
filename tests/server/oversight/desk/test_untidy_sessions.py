"""The officer's figures and the verdict when members drop out or the chair forgets a step."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from server.oversight.desk.anomalies import AnomalyThresholds, find_anomalies
from server.oversight.desk.figures import compute_figures
from server.oversight.desk.models import SessionSummary
from server.oversight.desk.sheets import rows_of
from server.session.law.leaderless import leaderless_timeout_events
from server.session.law.opening import day_has_passed
from server.session.law.refusal import Unlawful
from server.session.log import events
from tests.server.verify.answering import answers
from tests.support.meeting import START, Meeting, convened

FIVE = {f"p0{n}": "approve" for n in range(1, 6)}


def begun(law: int = 4, days_late: int = 0) -> Meeting:
    first = convened(official=9, probationary=0, mode="online")
    m = Meeting(replace(first, law=law, wording=law)).wait(600 + days_late * 86400)
    return m.gather().open().roll_call().to_items()


def voted(m: Meeting, minutes: int = 90) -> Meeting:
    return m.wait(minutes * 60).to_vote().voted(**FIVE)


def grounds(m: Meeting) -> dict[str, str]:
    return {ground.code: ground.sentence for ground in answers(m).lawful.grounds}


def test_lasting_lost_connections_count_as_departures() -> None:
    stored = compute_figures(voted(begun().wait(120).alive(*FIVE)).to_close().state)
    figures = stored.figures
    assert (figures.attended, figures.partly_present, figures.minutes) == (9, 4, 92)
    found = find_anomalies(stored, [], AnomalyThresholds(0, 0, 0, left=20, absences=3))
    (left,) = (anomaly for anomaly in found if anomaly.kind == "left")
    assert left.sentence.startswith("Rời họp hoặc mất kết nối đến hết buổi: 4/9")
    assert f"{left.at:%H:%M}" == "12:32"


def test_member_who_returns_attended_in_part_and_did_not_depart() -> None:
    m = voted(begun().wait(120).give("p09", "leave")).check_in("p09").to_close()
    stored = compute_figures(m.state)
    assert (stored.figures.partly_present, stored.left) == (1, [])
    names = dict.fromkeys(("session_id", "peer_id", "cell_id", "cell_name", "title"), "")
    times = {
        "starts_at": START,
        "opened_at": datetime(2027, 1, 1, 18, tzinfo=UTC),
        "month": "2026-12",
    }
    head, row = rows_of([SessionSummary.from_row(stored, **names, **times, anomalies=[])], [])
    assert head[-2:] == ["Dự một phần", "Tính cho tháng"]
    assert (row[1], row[-2:]) == (date(2027, 1, 2), [1, "2026-12"])


@pytest.mark.parametrize(
    ("minutes", "short"), [(90, None), (40, "Họp 40 phút, ngắn hơn mức 90 phút.")]
)
def test_session_left_open_ends_at_the_approval(minutes: int, short: str | None) -> None:
    m = voted(begun(), minutes).to_agreement().alive().wait(7201)
    m.append(leaderless_timeout_events(m.state, START, m.now), events.SYSTEM)
    stored, found = compute_figures(m.state), grounds(m)
    assert (stored.figures.minutes, stored.figures.partly_present, stored.left) == (minutes, 0, [])
    assert {"quorum", "closed_leaderless"} <= found.keys()
    assert (found.get("unfinished"), found.get("short")) == (None, short)


def test_verdict_and_figures_both_count_closing_words_after_the_approval() -> None:
    m = voted(begun(), 40).to_agreement().wait(600).give("p01", "give-floor", person="p02")
    m.wait(300).drop("p09").wait(36_000).give("p01", "close")
    assert compute_figures(m.state).figures.minutes == 50
    assert grounds(m)["short"].startswith("Họp 50 phút")


def test_verdict_doubts_minutes_of_an_older_law_approved_without_quorum() -> None:
    found = grounds(voted(begun(law=3)).alive("p01", "p03").wait(600).to_close())
    assert "quorum" not in found
    assert "chỉ có mặt 2 trong 9" in found["minutes_quorum_low"]


def test_opening_on_a_later_day_is_refused_and_stated_for_an_older_law() -> None:
    with pytest.raises(Unlawful, match="day_passed"):
        begun(days_late=20)
    late = grounds(voted(begun(law=3, days_late=20)).to_close())["opened_late"]
    assert late.startswith("Triệu tập ngày 03/12/2026 nhưng khai mạc ngày 23/12/2026")


@pytest.mark.parametrize(
    ("summoned", "now", "passed"),
    [
        ("03T06:00", "03T23:59", False),
        ("03T22:00", "04T01:00", False),
        ("03T22:00", "04T01:01", True),
    ],
)
def test_session_may_begin_a_little_late_across_midnight(
    summoned: str, now: str, passed: bool
) -> None:
    times = (datetime.fromisoformat(f"2026-12-{at}+07:00") for at in (summoned, now))
    assert day_has_passed(*times) is passed
