"""The passages on a draft resolution, up to wording 3."""

from collections.abc import Iterable
from datetime import date

from server.session.minutes.document import Paragraph, paragraph
from server.session.minutes.drafts import (
    DraftFacts,
    DraftTaskFacts,
    amendment_paragraph,
    origin_paragraphs,
    request_paragraph,
    text,
)
from server.session.minutes.phrases import without_stop


def around_votes(draft: DraftFacts | None, votes: Iterable[Paragraph]) -> Iterable[Paragraph]:
    """Yields the minutes' paragraphs on a draft's amendments, then `votes`, then its outcome."""
    yield from _debate(draft) if draft else ()
    yield from votes
    yield from outcome_paragraphs(draft) if draft else ()


def _debate(draft: DraftFacts) -> Iterable[Paragraph]:
    """Yields paragraphs on the draft's origin, and on each amendment and its outcome."""
    yield from origin_paragraphs(draft)
    yield from map(amendment_paragraph, draft.amendments)
    yield from map(request_paragraph, draft.requests)


def outcome_paragraphs(draft: DraftFacts) -> Iterable[Paragraph]:
    """Yields the adopted resolution word for word, or a sentence that none was adopted."""
    if draft.motion is None:
        yield paragraph(
            text("withdrawn" if draft.withdrawn else "unadopted", version=draft.version)
        )
        return
    yield paragraph("", text("adopted", title=without_stop(draft.title), version=draft.version))
    for part in draft.parts:
        for line in filter(None, f"{part.label} {part.text.cited()}".strip().split("\n")):
            yield paragraph("", line) if part.kind == "section" else paragraph(line)
    for task in draft.tasks:
        yield paragraph(_task(task))
    yield paragraph(text("end", version=draft.version))


def _task(task: DraftTaskFacts) -> str:
    words = text("task" if task.name else "task_of_nobody", name=task.name, text=task.text)
    due = text("due", due=f"{date.fromisoformat(task.due):%d/%m/%Y}") if task.due else ""
    return f"{words} {due}".strip()
