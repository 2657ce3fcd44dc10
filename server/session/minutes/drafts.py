"""Data and passages of minutes and report on draft resolutions and their amendments."""

from collections.abc import Iterable
from datetime import date

from server.base.texts import say
from server.session.minutes.document import Paragraph, paragraph, sentence
from server.session.minutes.draft_facts import AmendmentFacts, DraftFacts, DraftTaskFacts


def text(key: str, /, **params: object) -> str:
    return say(f"drafts.minutes.{key}", **params)


def around_votes(draft: DraftFacts | None, votes: Iterable[Paragraph]) -> Iterable[Paragraph]:
    """An item's votes, with its draft's amendments before them and the outcome after."""
    yield from _debate(draft) if draft else ()
    yield from votes
    yield from _outcome(draft) if draft else ()


def _debate(draft: DraftFacts) -> Iterable[Paragraph]:
    """Yields paragraphs on the draft's origin, and on each amendment and its outcome."""
    origin = "circulated" if draft.circulated else "begun"
    yield paragraph(text(origin, title=draft.title.rstrip("."), version=draft.circulated))
    for amendment in draft.amendments:
        yield paragraph(" ".join(_amendment(amendment)))
    for request in draft.requests:
        wording = text("request", version=request.version, name=request.name)
        yield paragraph(f"{wording} {sentence(request.reason)}".strip())


def _amendment(change: AmendmentFacts) -> Iterable[str]:
    proposed = {"name": change.name, "place": change.place, "version": change.version}
    yield text(change.action, **proposed, text=change.text.rstrip(". "))
    if change.entered_by:
        yield text("entered", name=change.entered_by)
    undone = change.taken_in and change.fate in ("set_aside", "rejected")
    if undone:
        yield text("fate.taken", version=change.taken_in)
    yield text(f"fate.{'undone_' if undone else ''}{change.fate}", version=change.taken_in)
    if change.changed_again:
        yield text("changed_again")


def _outcome(draft: DraftFacts) -> Iterable[Paragraph]:
    """Yields the adopted resolution word for word, or a sentence that none was adopted."""
    if draft.motion is None:
        yield paragraph(
            text("withdrawn" if draft.withdrawn else "unadopted", version=draft.version)
        )
        return
    yield paragraph("", text("adopted", title=draft.title.rstrip("."), version=draft.version))
    for part in draft.parts:
        for line in filter(None, f"{part.label} {part.text}".strip().split("\n")):
            yield paragraph("", line) if part.kind == "section" else paragraph(line)
    for task in draft.tasks:
        yield paragraph(_task(task))
    yield paragraph(text("end", version=draft.version))


def _task(task: DraftTaskFacts) -> str:
    words = text("task" if task.name else "task_of_nobody", name=task.name, text=task.text)
    due = text("due", due=f"{date.fromisoformat(task.due):%d/%m/%Y}") if task.due else ""
    return f"{words} {due}".strip()
