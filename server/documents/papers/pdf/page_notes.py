"""Separates the footnotes of a PDF page from its text. Pure."""

import re
import unicodedata
from dataclasses import dataclass, replace

from server.documents.papers.pdf.page_words import Line, Page, Word, lines_of

_MARK = re.compile(r"[⁽\[]?([⁰¹²³⁴-⁹]{1,3})[⁾\]]?")
_NUMBER = re.compile(r"[(\[⁽]?([⁰¹²³⁴-⁹]{1,3}|\d{1,3}(?=[)\]]?$|[A-ZĐ]))[.)\]⁾]?")
_UNIT = re.compile(r"(?<![^\W\d])[kcdm]?m[²³]")


@dataclass(slots=True)
class Note:
    label: str  # "[1]"; empty for the rest of a note that began on the page before
    words: list[Word]


def without_notes(page: Page) -> tuple[Page, list[Note]]:
    """Takes out the small print that raised numbers refer to, and writes those as "[1]"."""
    lines = list(lines_of(page.words))
    marks: dict[str, Word] = {}
    for line in lines:
        for word in line.words:
            for match in _MARK.finditer(word.text, word is line.words[0]):
                label = _label(match)
                if label not in marks or _UNIT.search(marks[label].text):
                    marks[label] = word
    starts = {line: found for line in lines if (found := _opening(line, marks, lines, page))}
    if not starts:
        return page, []
    first = min(starts, key=lambda line: line.baseline)
    top = _separator(first, lines, page) or first.baseline - first.size
    notes = [Note("", [])]
    taken = set[Word]()
    for line in (line for line in lines if line.baseline > top):
        words = line.words
        taken.update(words)
        if (start := starts.get(line)) and (mark := marks.pop(label := _label(start), None)):
            own = next(match for match in _MARK.finditer(mark.text) if _label(match) == label)
            mark.text = mark.text[: own.start()] + label + mark.text[own.end() :]
            page.omitted.append(words[0].box)
            notes.append(Note(label, []))
            words = [replace(words[0], text=words[0].text[start.end() :]), *words[1:]]
        notes[-1].words += words
    rest = [word for word in page.words if word not in taken]
    return replace(page, words=rest), [note for note in notes if note.words]


def _label(number: re.Match[str]) -> str:
    return f"[{unicodedata.normalize('NFKC', number[1])}]"


def _opening(
    line: Line, marks: dict[str, Word], lines: list[Line], page: Page
) -> re.Match[str] | None:
    """The number with which the line begins, if it is a footnote's."""
    number = _NUMBER.match(line.words[0].text)
    if not number or not (mark := marks.get(_label(number))) or mark.baseline >= line.baseline:
        return None
    if any(n.baseline > line.baseline and n.size > line.size + 1.5 for n in lines):
        return None
    return number if _separator(line, lines, page) or not number[1].isascii() else None


def _separator(note: Line, lines: list[Line], page: Page) -> float | None:
    """The height of the rule over the footnotes, which is neither an underline nor a border."""
    larger = [n.baseline for n in lines if n.size > note.size + 1 and n.baseline < note.baseline]
    start = max([*larger, *(rule.end + 4 for rule in page.vertical), page.height / 3])
    margin = min(line.left for line in lines) + 20
    rules = (r for r in page.horizontal if r.start < margin and r.end - r.start > 60)
    free = (r.at for r in rules if not any(-n.size / 2 < r.at - n.baseline < 3 for n in lines))
    return max((at for at in free if start < at < note.baseline), default=None)
