"""What minutes and report say of a session's kind, and of the work that follows from it."""

from collections.abc import Iterable

from server.minutes.document import Paragraph, paragraph
from server.minutes.facts import Facts
from server.texts import say


def text(key: str, /, **params: object) -> str:
    return say(f"course.minutes.{key}", **params)


def kind_paragraphs(facts: Facts) -> Iterable[Paragraph]:
    """Nothing for a monthly session without secrets."""
    course = facts.course
    if course.kind != "monthly":
        told = text(f"kind.{course.kind}", summoned=facts.members, members=course.cell_members)
        yield paragraph(f"{told} {text('quorum', share=course.quorum)}" if course.quorum else told)
    if course.secret_items:
        yield paragraph(text("secret", numbers=", ".join(map(str, course.secret_items))))


def on_behalf(facts: Facts) -> str:
    """In whose name the chair signs."""
    kind = facts.course.kind
    own = kind in ("congress", "committee", "group")
    return text(f"on_behalf.{kind}") if own else say("reports.report.on_behalf")
