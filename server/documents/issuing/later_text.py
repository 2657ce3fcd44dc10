"""Prints text that was added to a document after the session in a labelled box. Pure.

Typed words stand only inside it, in italics, so they cannot pass for a heading or a result.
"""

from collections.abc import Iterable, Iterator

from server.documents.issuing.corrections import Correction
from server.documents.issuing.passages import text
from server.session.minutes.document import Aside, Paragraph, paragraph


def frame(paragraphs: Iterable[Paragraph]) -> list[Aside]:
    """Wraps the paragraphs in the "added after the session" frame, unless there are none."""
    content = tuple(paragraphs)
    return [Aside(text("later.heading"), content)] if content else []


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
    def describe(old_words: str, new_words: str) -> str:
        key = _kind_of_change(old_words, new_words)
        return text(f"later.change.{key}", old=old_words, new=new_words)

    return "; ".join(describe(*change) for change in correction.changes or [("", "")])


def _kind_of_change(old_words: str, new_words: str) -> str:
    if old_words:
        return "replaced" if new_words else "removed"
    return "added" if new_words else "spacing"
