"""The words of the documents that a closed session gets."""

from server.session.minutes.document import Document, Paragraph, plain
from server.session.minutes.facts import SessionFacts, fold_ended_log
from server.session.minutes.minutes import minutes_document, report_document
from tests.support.meeting import Meeting


def facts_of(m: Meeting) -> SessionFacts:
    return fold_ended_log("s1", [entry.logged() for entry in m.entries]).ended


def words(document: Document) -> str:
    return "\n".join(plain(block) for block in document.blocks if isinstance(block, Paragraph))


def minutes_and_report(m: Meeting) -> list[str]:
    facts = facts_of(m)
    return [words(minutes_document(facts)), words(report_document(facts))]
