"""Prints text that was added to a document after the session in a labelled box. Pure.

Typed words stand only inside it, in italics, so they cannot pass for a heading or a result.
"""

from collections.abc import Iterable, Iterator

from server.documents.issuing.corrections import Correction
from server.documents.issuing.passages import text
from server.session.minutes.document import Aside, Paragraph, paragraph


def frame(paragraphs: Iterable[Paragraph]) -> list[Aside]:
    """Wraps the paragraphs in the "added after the session" frame, unless there are none."""
    inside = tuple(paragraphs)
    return [Aside(text("later.heading"), inside)] if inside else []


def written(key: str, words: str) -> Iterator[Paragraph]:
    for n, line in enumerate(filter(str.strip, words.splitlines())):
        yield paragraph(line, "" if n else f"{label_of(key)}:")


def label_of(key: str) -> str:
    return text(f"later.label.{key}")


def stated(correction: Correction) -> Iterator[Paragraph]:
    lead = text("later.corrected", name=correction.passage.name)
    yield paragraph(f"{changes_in_words(correction)}.", lead)
    yield paragraph(text("later.original", words=" ".join(correction.passage.words.split())))


def changes_in_words(correction: Correction) -> str:
    def describe(old: str, new: str) -> str:
        key = "replaced" if old and new else "removed" if old else "added" if new else "spacing"
        return text(f"later.change.{key}", old=old, new=new)

    return "; ".join(describe(*change) for change in correction.changes or [("", "")])
