"""Turns the lines and tables of a typed resolution into sections, points, paragraphs and tasks.

Every word reaches the draft or the list of what was left out. Only the marks of sections and
points are replaced, by computed labels, and a note names each number that changes.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from server.base.names import fold_for_matching
from server.base.texts import say
from server.meeting.convening.resolution.blocks import Block, Line, Table
from server.meeting.convening.resolution.frame import split_frame
from server.meeting.convening.resolution.task_table import TaskRow, read_tasks
from server.session.log.resolution import DraftTask, Part, PartKind, ResolutionText, labels

# What follows a mark is a word, so that "1.500 hộ", "2/3 số hộ" and "V/v" keep their beginning.
_AFTER = r"(?P<stop>\.[/)-]?|[)/:]|\s?[–-])(?:\s+(?=\S)|(?=[^\W\d_]{2}|[“\"]))(?P<text>.+)"
_ROMAN = re.compile(rf"(?!V/v)(?P<number>(?=[IVX])X{{0,2}}(?:IX|IV|V?I{{0,3}})){_AFTER}", re.S)
_CAPITAL = re.compile(rf"(?P<number>[A-EĐ])(?!/[Cc]|\.[Cc]\b){_AFTER}", re.S)
_ARABIC = re.compile(rf"(?P<number>[1-9]\d?)(?!\s?[/:–-]\s?\d){_AFTER}", re.S)


@dataclass(frozen=True, slots=True)
class Outline:
    text: ResolutionText  # the persons of its tasks are keys of the roster
    letterhead: list[str]  # left out
    closing: list[str]  # left out: recipients and signatures
    notes: list[str]  # what to check, as sentences


@dataclass(frozen=True, slots=True)
class _Typed:
    kind: PartKind
    text: str
    number: str = ""  # as typed


def read_outline(blocks: Sequence[Block], roster: Mapping[str, str], today: date) -> Outline:
    """Parses imported lines and tables into a draft resolution's sections, points and tasks.

    `roster` maps member ids to names; `today` is the session's day.
    """
    frame = split_frame(blocks)
    lines: list[Line] = []
    rows: list[TaskRow] = []
    notes = []
    for block in frame.body:
        if isinstance(block, Line):
            lines.append(block)
        elif task_rows := read_tasks(block, roster, today):
            rows += task_rows
        else:
            lines += _table_lines(block)
            notes.append(say("draft_import.table", begins=_first_words(block.text)))
    typed = list(_classified(lines))
    parts = tuple(Part(f"p{n}", part.kind, part.text) for n, part in enumerate(typed, 1))
    tasks = tuple(
        DraftTask(f"t{n}", row.person, row.text, row.due.isoformat() if row.due else None)
        for n, row in enumerate(rows, 1)
    )
    notes += _renumbered(typed, parts)
    for number, row in enumerate(rows, 1):
        notes += [say("draft_import.task", number=number, note=note) for note in row.notes]
    text = ResolutionText(frame.title, parts, tasks)
    return Outline(text, frame.letterhead, frame.closing, notes)


def _table_lines(table: Table) -> list[Line]:
    """Flattens a table into lines: one per row, or one per paragraph if it has one column."""
    if all(len(row) == 1 for row in table.rows):
        return [Line(line) for line in table.text.split("\n") if line]
    return [Line(line) for line in table.lines]


def _classified(lines: Sequence[Line]) -> Iterator[_Typed]:
    """Classifies each line as a section, a point or a paragraph.

    Sections are marked by Roman numerals, else capital letters, else heading styles. A list that
    restarts at 1 within a point belongs to that point, and keeps its marks.
    """
    marks = (mark for mark in (_ROMAN, _CAPITAL) if any(mark.match(line.text) for line in lines))
    section_mark = next(marks, None)
    last, stop = 0, ""  # of the section's last point
    inner, inner_stop = 0, ""  # of the list within it
    for line in lines:
        section = section_mark.match(line.text) if section_mark else None
        point = _ARABIC.match(line.text)
        if section or (section_mark is None and not point and _is_heading(line)):
            last = inner = 0
            number = section["number"] if section else ""
            yield _Typed("section", section["text"] if section else line.text, number)
        elif point:
            n, its_stop = int(point["number"]), point["stop"].strip()
            goes_on = inner and n == inner + 1 and (its_stop == inner_stop or its_stop != stop)
            if (n == 1 and last) or goes_on:
                inner, inner_stop = n, its_stop
                yield _Typed("paragraph", line.text)
            else:
                last, stop, inner = n, its_stop, 0
                yield _Typed("point", point["text"], point["number"])
        else:
            yield _Typed("paragraph", line.text)


def _is_heading(line: Line) -> bool:
    leads_in = line.text.endswith(":") or fold_for_matching(line.text).endswith("quyet nghi")
    return line.heading and line.text[0].isupper() and not leads_in


def _renumbered(typed: Sequence[_Typed], parts: Sequence[Part]) -> list[str]:
    """Returns a note listing the parts whose computed number differs from the typed one."""
    changes = [
        say("draft_import.number", old=part.number, new=label[:-1], begins=_first_words(part.text))
        for part, label in zip(typed, labels(parts).values(), strict=True)
        if part.number and label[:-1] != part.number
    ]
    return [say("draft_import.renumbered", changes="; ".join(changes))] if changes else []


def _first_words(text: str) -> str:
    return " ".join(text.split()[:4])
