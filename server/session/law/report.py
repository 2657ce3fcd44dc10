"""Log events for a finished session's report to the committee: receipt, review, correction."""

import re

from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import CorrectReport
from server.session.log import events
from server.session.log.stages import ENDED
from server.session.log.state import State

_SECTION = re.compile(r"^\[([^\]\n]{1,40})\] ", re.MULTILINE)


def unanswered_parts(note: str, answer: str) -> list[str]:
    """Returns the `[headings]` of the committee's request for corrections that `answer` omits."""
    _, *parts = (part.strip() for part in _SECTION.split(answer))
    answered = {name for name, words in zip(parts[::2], parts[1::2], strict=True) if words}
    sections = dict.fromkeys(name.strip() for name in _SECTION.findall(note))
    return [name for name in sections if name not in answered]


def open_return(state: State) -> events.ReportReviewed | None:
    """Returns the committee's review if it sent the latest report back and awaits a correction."""
    review = state.review
    if review is None or review.state != "returned" or review.sha256 != state.report_sealed:
        return None
    if any(correction.corrects == review.sha256 for correction in state.corrections):
        return None
    return review


def ready_to_correct(context: CommandContext) -> None:
    if open_return(context.state) is None:
        raise Unlawful("report_not_returned")


def correct_report(context: CommandContext[CorrectReport]) -> Events:
    """Logs an addendum to a report that the committee sent back; the worker then reissues it."""
    body = context.body
    review = open_return(context.state)
    text = body.text.strip()
    if review is None:
        raise Unlawful("report_not_returned")
    if not text:
        raise Unlawful("text_missing")
    if body.by_section and (left := unanswered_parts(review.note, text)):
        raise Unlawful("section_unanswered", section=left[0])
    return [events.ReportCorrected(len(context.state.corrections) + 2, review.sha256, text)]


def numbering_events(state: State, event: events.DocumentsNumbered) -> Events:
    """Logs official document numbers once, after the session and before its report is signed."""
    if state.stage not in ENDED or (state.report_sealed and not state.numbers):
        raise Unlawful("not_for_others_to_note")
    return [] if state.numbers else [event]


def receipt_events(state: State, event: events.ReportReceived) -> Events:
    known = state.report_received
    return [] if known is not None and known.sha256 == event.sha256 else [event]


def review_events(state: State, event: events.ReportReviewed) -> Events:
    """Logs the committee's review once. Raises Unlawful unless it is of the latest report."""
    if event.sha256 != state.report_sealed:
        raise Unlawful("review_of_another_report")
    known = state.review
    same = known is not None and (known.sha256, known.reviewed_at) == (
        event.sha256,
        event.reviewed_at,
    )
    return [] if same else [event]
