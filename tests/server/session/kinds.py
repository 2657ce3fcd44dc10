"""Helpers shared by the tests of the different kinds of session."""

from server.documents.render.html import render_html
from server.session.law.replay import find_breaches
from server.session.minutes.facts import fold_ended_log
from server.session.minutes.minutes import report_document
from tests.support.evidence import faults
from tests.support.meeting import Meeting

YES = {"p01": "approve", "p02": "approve", "p03": "approve"}


def reported(m: Meeting) -> str:
    """Asserts that an ended session's log verifies, and returns its report as HTML."""
    log = [entry.logged() for entry in m.entries]
    assert faults(m.entries) == []
    assert list(find_breaches("s1", log)) == []
    return render_html(report_document(fold_ended_log("s1", log).ended)).decode()
