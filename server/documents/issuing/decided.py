"""Extracts a session's passed motions and conclusions as passages for documents. Pure."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Literal, NamedTuple

from server.base.texts import say, wording_before
from server.base.times import date_vi
from server.documents.issuing.kinds import SessionHistory, passed_votes, title_of
from server.documents.issuing.passages import approval_share, text
from server.session.log.decided import AdoptedText, adopted_texts
from server.session.log.resolution import Rows, labels
from server.session.minutes.document import (
    Block,
    Heading,
    Paragraph,
    Run,
    Table,
    paragraph,
    sentence,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.minutes import worded
from server.session.minutes.numbers import cited_number
from server.session.minutes.origins import Origin, TypedText, said_by_chair
from server.session.minutes.phrases import places
from server.session.minutes.table_layout import document_table
from server.session.minutes.vote_facts import VoteFacts
from voting.decision import DecisionKind

Form = Literal["lines", "item", "paragraph", "heading", "enacting", "subject"]
_ENACTING = re.compile(r"(chi bộ )?quyết (nghị|định):?", re.I)
KEY_PREFIX = "decided."  # of a passage's correction among the texts of a version


@dataclass(frozen=True, slots=True)
class Passage:
    """A piece of text that was voted or concluded; a document may correct only its spelling."""

    id: str
    name: str  # the passage's display name: điểm 2 phần II
    typed: TypedText
    form: Form = "lines"
    label: str = ""  # before the words: II., 2., Điều 1.

    @property
    def words(self) -> str:
        return self.typed.raw

    @property
    def key(self) -> str:
        return KEY_PREFIX + self.id

    @property
    def title(self) -> str:
        return self.name[:1].upper() + self.name[1:]

    def corrected(self, texts: Mapping[str, str]) -> str | None:
        """The passage's wording among a version's `texts`, if it differs from the original."""
        words = texts.get(self.key, self.words)
        return None if words == self.words else words

    def _cited_wording(self, texts: Mapping[str, str]) -> str:
        return replace(self.typed, raw=texts.get(self.key, self.words)).cited()

    def marked(self, texts: Mapping[str, str]) -> str:
        """The wording to print, followed by a mark if it was corrected after the session."""
        words = self._cited_wording(texts)
        return words if self.corrected(texts) is None else f"{words} {text('later.mark')}"

    def blocks(self, texts: Mapping[str, str]) -> list[Block]:
        if self.form == "subject":
            return []
        if self.form in ("heading", "enacting"):
            words = f"{self.label} {self.marked(texts)}".lstrip()
            return [Heading(words, centred=self.form == "enacting")]
        correction = self.corrected(texts)
        words = self._cited_wording(texts)
        lines = [words] if self.form == "paragraph" else list(filter(None, words.splitlines()))
        paragraphs = [paragraph(line, "" if n else self.label) for n, line in enumerate(lines)]
        if self.form == "item" and lines:  # the mark of a sub-item is not bold
            paragraphs[0] = paragraph(f"{self.label} {lines[0]}")
        if correction is not None and paragraphs:
            paragraphs[-1] = Paragraph(
                (*paragraphs[-1].runs, Run(f" {text('later.mark')}", bold=True))
            )
        return [*paragraphs]


class TaskRow(NamedTuple):
    task: Passage | str  # a string refers to the point that has the task's words
    assignee: str
    deadline: str


@dataclass(frozen=True, slots=True)
class TaskTable:
    """The table of an adopted resolution's tasks, each with assignee and deadline."""

    rows: tuple[TaskRow, ...]

    @property
    def passages(self) -> list[Passage]:
        return [row.task for row in self.rows if isinstance(row.task, Passage)]

    def blocks(self, texts: Mapping[str, str]) -> list[Block]:
        head = tuple(text(f"adopted.column.{key}") for key in ("n", "task", "who", "due"))
        rows = []
        for number, (task, assignee, deadline) in enumerate(self.rows, 1):
            words = task.marked(texts) if isinstance(task, Passage) else task
            rows.append((str(number), words, assignee, deadline))
        return [Table((3, 22, 11, 7), head, tuple(rows))]


@dataclass(frozen=True, slots=True)
class VotedTable:
    """A table of an adopted resolution, with a passage for each cell that has words."""

    rows: Rows
    passages: tuple[Passage, ...]

    def blocks(self, texts: Mapping[str, str]) -> list[Block]:
        words = (passage.marked(texts) for passage in self.passages)
        rows = (tuple(replace(c, text=c.text and next(words)) for c in row) for row in self.rows)
        return [document_table(tuple(rows))]


Decided = Passage | TaskTable | VotedTable


def passed_motions(history: SessionHistory, *kinds: str) -> Iterator[Block | Decided]:
    for vote in passed_votes(history):
        if vote.decision in kinds and vote.matter is None:
            yield from _passed_motion(history.ended, vote)


def adopted_resolutions(history: SessionHistory) -> Iterator[Block | Decided]:
    """Yields the text of each resolution passed: its full draft, or else the motion."""
    texts = {adopted.motion: adopted for adopted in adopted_texts(history.state)}
    resolution_votes = (
        vote for vote in passed_votes(history) if vote.decision == DecisionKind.RESOLUTION
    )
    votes = [vote for vote in resolution_votes if vote.matter is None]
    for vote in votes:
        if adopted := texts.get(vote.motion):
            yield from _adopted_text(history, adopted, is_only_resolution=len(votes) == 1)
            yield _adoption(history.ended, adopted, approval_share(vote))
        else:
            yield from _passed_motion(history.ended, vote)


def _adoption(facts: SessionFacts, adopted: AdoptedText, share: str) -> Paragraph:
    # From wording 4 on, the sentence also gives the day of the vote and cites the minutes.
    if wording_before(4):
        return paragraph(text("adopted.passed", version=adopted.version, share=share))
    day = date_vi(facts.record.votes[adopted.motion].period.end)
    minutes = cited_number("minutes", facts.numbers)
    words = say("reports.record.resolved", day=day, share=share, minutes=minutes)
    return Paragraph((Run(words, italic=True),))


def _passed_motion(facts: SessionFacts, vote: VoteFacts) -> Iterator[Block | Decided]:
    yield motion_passage(facts, vote)
    yield paragraph(text("passed", share=approval_share(vote)))


def _adopted_text(
    history: SessionHistory, adopted: AdoptedText, is_only_resolution: bool
) -> Iterator[Block | Decided]:
    """Yields an adopted resolution's title, paragraphs and task table.

    If it is the session's only resolution, its title is the document's subject line.
    """

    def passage(own_id: str, name: str, words: str, form: Form, label: str = "") -> Passage:
        if not is_only_resolution:
            name = text(
                "name.in_item", name=name, item=_item_label(history.ended, adopted.item_number)
            )
        return Passage(
            f"{adopted.motion}.{own_id}", name, TypedText(words, Origin.VOTED), form, label
        )

    resolution = adopted.text
    numbers = labels(adopted.text.parts)
    names = places(adopted.text)
    title = _after_kind(resolution.title) if is_only_resolution else resolution.title
    yield passage(
        "title", text("name.title"), title, "subject" if is_only_resolution else "heading"
    )
    for part in resolution.parts:
        if part.rows:
            name = partial(say, "drafts.place.cell", place=names[part.id])
            cells = (
                passage(f"part.{part.id}.{y}.{x}", name(row=y, cell=x), cell.text, "lines")
                for y, row in enumerate(part.rows, 1)
                for x, cell in enumerate(row, 1)
                if cell.text
            )
            yield VotedTable(part.rows, tuple(cells))
            continue
        form: Form
        # From wording 4 on, the enacting formula has a form of its own.
        if _ENACTING.fullmatch(part.text) and not numbers[part.id] and not wording_before(4):
            form = "enacting"
        elif part.kind == "section" or not part.text:
            form = "heading"
        elif part.kind == "paragraph" and part.label:
            form = "item"
        else:
            form = "lines"
        yield passage(f"part.{part.id}", names[part.id], part.text, form, numbers[part.id])
    rows = []
    # From wording 4 on, members who share a name are told apart by their roster numbers.
    state = history.state if wording_before(4) else history.ended.record.state
    for number, (task, reference) in enumerate(worded().task_rows(resolution, state), 1):
        task_name = text("name.task", label=number)
        task_passage = passage(f"task.{task.id}", task_name, task.text, "paragraph", str(number))
        deadline = f"{date.fromisoformat(task.due):%d/%m/%Y}" if task.due else ""
        rows.append(TaskRow(reference or task_passage, state.name(task.person), deadline))
    if rows:
        # Wording 3 added a heading above the tasks.
        if not wording_before(3) and resolution.parts[-1].kind != "section":
            yield Heading(text("adopted.tasks"))
        yield TaskTable(tuple(rows))


def _item_label(facts: SessionFacts, number: int) -> int | str:
    return next(i.label for i in facts.record.state.items.values() if i.line.number == number)


def _after_kind(title: str) -> str:
    """Strips a leading "NGHỊ QUYẾT" (resolution) from the title; the heading prints it."""
    return re.sub(rf"^{re.escape(title_of('resolution'))}(?:\s+|$)", "", title, flags=re.I)


def motion_passage(facts: SessionFacts, vote: VoteFacts) -> Passage:
    item = next(item for item in facts.items if vote in item.votes)
    return Passage(
        vote.motion, text("name.motion", item=_item_label(facts, item.number)), sentence(vote.text)
    )


def conclusions(facts: SessionFacts) -> Iterator[Passage]:
    """Yields the conclusions on each agenda item, and then those on the whole session."""
    yield from _item_conclusions(facts)
    yield from _overall_conclusions(facts)


def _item_conclusions(facts: SessionFacts) -> Iterator[Passage]:
    for item in facts.items:
        remarks = [remark.text for remark in item.said if remark.kind == "conclusion"]
        texts = [sentence(words) for words in (*remarks, item.conclusion) if words]
        # Before wording 3, an item's conclusions were joined into one passage.
        if texts and wording_before(3):
            texts = [said_by_chair(" ".join(words.raw for words in texts))]
        name = text("name.item_conclusion", item=_item_label(facts, item.number))
        title = sentence(item.title).cited()
        for n, words in enumerate(texts):
            own_id = f"item{item.number}.{n}" if n else f"item{item.number}"
            yield Passage(own_id, name, words, "paragraph", "" if n else title)


def _overall_conclusions(facts: SessionFacts) -> Iterator[Passage]:
    remarks = [remark.text for remark in facts.said if remark.kind == "conclusion"]
    for n, words in enumerate(filter(None, (*remarks, facts.conclusion)), 1):
        # Wording 4 added a label before the first overall conclusion.
        label = "" if n > 1 or wording_before(4) else say("reports.record.overall")
        yield Passage(f"end{n}", text("name.conclusion"), sentence(words), "paragraph", label)
