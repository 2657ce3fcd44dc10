"""A session from before the rules that measure it keeps the limits of its own log."""

from datetime import date

from server.oversight.desk.figures import compute_figures
from tests.support.meeting import at_vote
from voting.rules import rules_at


def test_figures_of_a_day_without_rules_are_shown_as_they_were_reported() -> None:
    meeting = at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    stored = compute_figures(meeting.state)
    assert stored.measured_by(rules_at(date(2023, 1, 3))) == stored
