"""The demo's simulated members, and so its recording, run only while a visitor is active."""

from datetime import datetime

from server.demo.director import AWAY_LIMIT, IDLE_LIMIT, SessionWatch
from server.demo.people import FictionalPerson
from tests.support.meeting import Meeting, meeting

VISITOR = "p04"


def attended_until(session: Meeting) -> datetime | None:
    state = session.state
    cast = [FictionalPerson(id, state.name(id), "", "") for id in state.members if id != VISITOR]
    watch = SessionWatch(None, state.session, cast)
    for entry in session.entries:
        watch.add(entry)
    return watch.attended_until


def test_session_with_only_simulated_members_counts_as_unattended() -> None:
    assert attended_until(meeting().gather("p02", "p03").open()) is None


def test_only_visitor_activity_extends_demo_idle_timeout() -> None:
    session = meeting().gather("p02", "p03", VISITOR).open().roll_call().to_items()
    after_check_in = attended_until(session)
    session.wait(5).to_vote()
    assert attended_until(session) == after_check_in
    session.open_vote().cast(VISITOR, "approve")
    assert attended_until(session) == session.now + IDLE_LIMIT
    session.drop(VISITOR)
    assert attended_until(session) == session.now + AWAY_LIMIT
