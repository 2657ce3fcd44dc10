"""Turns a document into a draft resolution: its title, its tree of parts and its tasks.

The result is compared with the document. A word that reached neither the draft nor the lists of
what was left out becomes a doubt at its place.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import NamedTuple

from server.base.texts import say
from server.documents.papers.comparison import Comparison, SeenWord, tokens
from server.documents.papers.text import Doubt, PaperText, TextBlock, TextRun
from server.meeting.convening.resolution import task_table
from server.meeting.convening.resolution.frame import is_ornament, split_frame
from server.meeting.convening.resolution.lines import nodes_of
from server.meeting.convening.resolution.models import WHOLE
from server.meeting.convening.resolution.task_cells import deadline_note
from server.session.law.assignments import Reader
from server.session.law.draft_tasks import untracked_points
from server.session.law.refusal import Unlawful
from server.session.log.resolution import (
    EMPTY,
    MAX_PARTS,
    DraftCell,
    Part,
    ResolutionText,
    table_part,
)
from server.session.log.resolution_outline import Node, nest, out_of_sequence, uncertain_paragraphs


@dataclass(slots=True)
class Outline:
    """The fields are those of `ImportedDraft`."""

    text: ResolutionText = EMPTY
    letterhead: list[str] = field(default_factory=list)
    closing: list[str] = field(default_factory=list)
    task_headings: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    questions: list[task_table.ColumnQuestion] = field(default_factory=list)
    doubts: dict[str, list[Doubt]] = field(default_factory=dict)


def read_outline(paper: PaperText, roster: Mapping[str, str], today: date) -> Outline:
    """`roster` maps member ids to names, and `today` is the session's day."""
    _require_few_blocks(paper)
    frame = split_frame([block for block in paper.blocks if not block.footnote])
    outline = Outline(
        text=ResolutionText(frame.title, ()),
        letterhead=_texts([*frame.letterhead, _paragraph(frame.stamp)]),
        closing=_texts(frame.closing),
    )
    builder = _Builder(outline, _TaskContext(roster, today))
    for at, body in enumerate(frame.bodies):
        builder.add_body([block for block in body if not is_ornament(block)], appendix=at > 0)
    builder.add_footnotes(block for block in paper.blocks if block.footnote)
    builder.note_deadlines(roster, today)
    builder.place_doubts(paper.blocks)
    builder.mark_missing_words(_texts(paper.blocks))
    return outline


def read_plain_outline(paper: PaperText, is_document: bool) -> Outline:
    """Reads a text that has no title and no tasks.

    A document loses its letterhead, title and signatures. Pasted text keeps every line.
    """
    _require_few_blocks(paper)
    blocks = [block for block in paper.blocks if not block.footnote]
    outline = Outline()
    builder = _Builder(outline, None)
    for at, body in enumerate(split_frame(blocks).bodies if is_document else [blocks]):
        builder.add_body([block for block in body if not is_ornament(block)], appendix=at > 0)
    builder.add_footnotes(block for block in paper.blocks if block.footnote)
    builder.place_doubts(paper.blocks)
    return outline


def _require_few_blocks(paper: PaperText) -> None:
    if len(paper.blocks) > 2 * MAX_PARTS:  # with what is left out
        raise Unlawful("draft_parts_too_many", found=len(paper.blocks), most=MAX_PARTS)


class _TaskContext(NamedTuple):
    roster: Mapping[str, str]
    today: date


class _Builder:
    def __init__(self, outline: Outline, task_context: _TaskContext | None) -> None:
        """Without `task_context`, a table of tasks stays a table."""
        self._outline = outline
        self._task_context = task_context
        self._rows: dict[int, str] = {}  # by a block's identity, the id of its part or first task
        self._converted: list[str] = []

    def add_body(self, body: Sequence[TextBlock], *, appendix: bool) -> None:
        blocks = [kept for block in body for kept in self._take_tasks(block)]
        nodes = nodes_of(blocks, appendix=appendix)
        labelled_block_ids = {
            id(block) for block, node in zip(blocks, nodes, strict=True) if node.label
        }
        for at, block in enumerate(body[1:], 1):
            became_tasks = id(block) in self._rows
            if became_tasks and labelled_block_ids.intersection(map(id, body[at:])):
                self._note("tasks_moved", body[at - 1])
        nest(distinct := list(dict.fromkeys(nodes)))
        for node in out_of_sequence(distinct):
            self._note("sequence", blocks[nodes.index(node)])
        for node in uncertain_paragraphs(distinct):
            self._note("last_item", blocks[nodes.index(node)])
        ids: dict[Node | None, str] = {}
        for block, node in zip(blocks, nodes, strict=True):
            if node not in ids:
                ids[node] = self._add(_part(block, node, ids.get(node.parent)))
            self._rows[id(block)] = ids[node]
            if node.ambiguous:
                self._note("two_lists", block)

    def add_footnotes(self, blocks: Iterable[TextBlock]) -> None:
        for block in blocks:
            self._rows[id(block)] = self._add(Part("", "paragraph", block.text, None, block.label))

    def _add(self, part: Part) -> str:
        text = self._outline.text
        part = replace(part, id=f"p{len(text.parts) + 1}")
        self._outline.text = replace(text, parts=(*text.parts, part))
        return part.id

    def _note(self, code: str, block: TextBlock) -> None:
        begins = _beginning(block.labelled_text)
        self._outline.notes.append(say(f"draft_import.{code}", begins=begins))

    def _take_tasks(self, block: TextBlock) -> list[TextBlock]:
        """Adds the tasks of a block, if it is a table of tasks, and returns what remains of it."""
        if self._task_context is None:
            return [block]
        roster, today = self._task_context
        outline = self._outline
        tasks = self._outline.text.tasks
        if task_table.has_short_rows(block.rows):
            self._note("short_rows", block)
            return [block]
        table = task_table.read_tasks(block.rows, roster, today, len(tasks) + 1)
        if table is None:
            if task_table.has_task_headings(block.rows):
                self._note("table", block)
            return [block]
        outline.text = replace(outline.text, tasks=(*tasks, *table.tasks))
        outline.task_headings.append(table.headings)
        outline.questions += table.questions
        outline.notes += [say("draft_import.task", number=n, note=note) for n, note in table.notes]
        self._converted += table.converted
        self._rows[id(block)] = table.tasks[0].id
        return [_paragraph(remark) for remark in table.remarks]

    def note_deadlines(self, roster: Mapping[str, str], today: date) -> None:
        """Notes each point that gives work with a deadline which the session would refuse."""
        text = self._outline.text
        reader = Reader(tuple(roster.items()), today)
        for point, terms in untracked_points(text.parts, text.tasks, reader):
            if terms.due and (note := deadline_note(date.fromisoformat(terms.due), today)):
                words = say("draft_import.point", begins=_beginning(point.text), note=note)
                self._outline.notes.append(words)

    def place_doubts(self, blocks: Iterable[TextBlock]) -> None:
        """Puts each doubt at its block's part, or the one before. Emblems and seals raise none."""
        row = WHOLE
        for block in blocks:
            row = self._rows.get(id(block), row)
            for doubt in block.doubts:
                if not (block.aside and doubt.kind == "unread"):
                    self._outline.doubts.setdefault(row, []).append(doubt)

    def mark_missing_words(self, source: Sequence[str]) -> None:
        outline = self._outline
        text = self._outline.text
        retained_texts = [
            *((WHOLE, words) for words in (*outline.letterhead, text.title)),
            *((part.id, f"{part.label} {part.text}") for part in text.parts),
            *((task.id, task.text) for task in text.tasks),
            *((WHOLE, w) for w in (*outline.task_headings, *self._converted, *outline.closing)),
        ]
        if Counter(tokens(" ".join(source))) <= Counter(
            tokens(" ".join(w for _, w in retained_texts))
        ):
            return
        reading = [[SeenWord(word) for word in line.split()] for line in source]
        for at, doubt in Comparison(
            [_paragraph(words) for _, words in retained_texts], reading
        ).doubts():
            outline.doubts.setdefault(retained_texts[at][0], []).append(doubt)


def _part(block: TextBlock, node: Node, parent: str | None) -> Part:
    if not block.rows:
        return Part("", node.kind, node.text, parent, node.label)
    rows = (
        tuple(DraftCell(cell.text, cell.columns, cell.rows) for cell in row) for row in block.rows
    )
    return table_part("", tuple(rows), parent)


def _beginning(text: str) -> str:
    return " ".join(text.split()[:5]).rstrip(".,;:")


def _paragraph(text: str) -> TextBlock:
    return TextBlock(kind="paragraph", runs=[TextRun(text=text)])


def _texts(blocks: Iterable[TextBlock]) -> list[str]:
    return [block.labelled_text for block in blocks if not is_ornament(block)]
