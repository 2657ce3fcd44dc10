"""A session that predates the anomaly rules keeps the thresholds from its own log."""

from datetime import date

from server.oversight.desk.figures import compute_figures
from tests.support.meeting import at_vote
from voting.rules import rules_at


def test_session_figures_are_unchanged_under_rules_of_a_much_earlier_date() -> None:
    meeting = at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    stored = compute_figures(meeting.state)
    assert stored.measured_by(rules_at(date(2023, 1, 3))) == stored
