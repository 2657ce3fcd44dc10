"""The text of a session's sealed documents, with a line for each paragraph and table row."""

from server.documents.issuing.drafting import VersionInput, draft_document
from server.documents.issuing.kinds import fold_history, signers_of
from server.documents.issuing.search_passages import lines_of
from server.session.log.stages import ENDED
from server.session.minutes.facts import fold_ended_entries
from server.session.minutes.minutes import minutes_document, report_document
from tests.support.meeting import Meeting


def sealed_texts(m: Meeting) -> tuple[str, str]:
    """Returns minutes and report; of a running session, as if it were broken off now."""
    if m.state.stage not in ENDED:
        m = m.copy().give(m.state.chair, "abandon", reason="Mất điện")
    log = fold_ended_entries(m.session_id, tuple(m.entries))
    minutes, report = minutes_document(log.ended, log.read), report_document(log.ended)
    return "\n".join(lines_of(minutes)), "\n".join(lines_of(report))


def annex_of(minutes: str) -> str:
    return minutes.partition("PHỤ LỤC")[2]


def timed_texts(m: Meeting) -> tuple[str, str]:
    """Returns the minutes' annex and the report, each of which states an incident with its time."""
    minutes, report = sealed_texts(m)
    return annex_of(minutes), report


def resolution_text(m: Meeting) -> str:
    history = fold_history(m.entries)
    issue = VersionInput("resolution", 1, 1, m.now, signers_of(history, "resolution", ["p01"]), {})
    return "\n".join(lines_of(draft_document(history, issue)))
