"""Data and document text for the count of secret ballots and for decisions about named people."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Annotated

from pydantic import Field

from server.base.texts import say, wording_before
from server.session.log.decided import board_of
from server.session.log.state import Motion, MotionStage, State
from server.session.minutes.document import Paragraph, Run, Table, paragraph
from server.session.minutes.origins import cite, motion_text
from server.session.minutes.phrases import listed_name, listed_names, without_stop
from server.session.minutes.secret_ballots import BoxFacts, box_text, opening_sentences
from voting.matter import ABOUT_ONE, ELECTIONS, OWN_POWERS
from voting.paper import PaperResult, Sheet


@dataclass(frozen=True, slots=True)
class MatterFacts:
    purpose: str  # voting.matter.Purpose
    names: tuple[str, ...]
    proposes: bool  # the upper committee decides


@dataclass(frozen=True, slots=True)
class RowFacts:
    name: str  # empty for a question
    marks: tuple[int, ...]
    verdict: str
    verdict_vi: str


@dataclass(frozen=True, slots=True)
class PaperFacts:
    form: str  # question, classes, election
    seats: int
    base: int
    board: tuple[str, ...]  # names
    confirmed_by: tuple[str, ...]
    in_room: int  # of the base
    issued: int
    returned: int
    valid: int
    invalid: int
    columns: tuple[str, ...]  # column headings
    rows: tuple[RowFacts, ...]
    sentence: str
    effect: str
    photo: str  # SHA-256
    photo_seq: int  # the log entry that holds it
    # Names of the whole board, if only some of it counted. Other votes' data lacks the key.
    elected_board: Annotated[tuple[str, ...], Field(exclude_if=lambda names: not names)] = ()


def matter_facts(state: State, motion: Motion) -> MatterFacts | None:
    if (matter := motion.matter) is None:
        return None
    return MatterFacts(matter.purpose.value, listed_names(state, matter.names), matter.proposes)


def effect_of(motion: Motion) -> str:
    """Returns the sentence on whether a passed decision applies at once or needs approval."""
    matter = motion.matter
    if matter is None or motion.result is None or not motion.result.passed:
        return ""
    if matter.proposes:
        return say("ballots.effect.proposed")
    if matter.purpose in OWN_POWERS:
        return say("ballots.effect.at_once")
    return say("ballots.effect.to_approve") if matter.purpose in ELECTIONS else ""


def paper_facts(state: State, motion: Motion, result: PaperResult) -> PaperFacts:
    slip = result.slip
    sheet = result.sheet
    counting = motion.counting
    rows = zip(slip.names or ("",), sheet.marks, result.verdicts, strict=True)
    return PaperFacts(
        form=slip.form,
        seats=slip.seats,
        base=result.base,
        board=listed_names(state, counting.board),
        confirmed_by=listed_names(state, counting.confirmed),
        in_room=len(counting.voters),
        issued=sheet.issued,
        returned=sheet.returned,
        valid=sheet.valid,
        invalid=sheet.invalid,
        columns=tuple(say(f"ballots.column.{column}") for column in slip.columns),
        rows=tuple(
            RowFacts(
                listed_name(state, person), marks, verdict.value, say(f"ballots.verdict.{verdict}")
            )
            for person, marks, verdict in rows
        ),
        sentence=result.sentence_vi,
        effect=effect_of(motion),
        photo=counting.photo,
        photo_seq=counting.photo_seq,
        elected_board=_elected_board(state, motion),
    )


def _elected_board(state: State, motion: Motion) -> tuple[str, ...]:
    board = board_of(state, before=motion.opened_seq)
    serving = motion.box.board if motion.box else motion.counting.board
    # From wording 2 on, the elected board is named if another board served.
    return () if wording_before(2) or board == serving else listed_names(state, board)


def _text(key: str, **params: object) -> str:
    return cite(f"ballots.minutes.{key}", **params)


def repeated_question_sentences(state: State, motion: Motion) -> Iterator[str]:
    """Yields a sentence if the same question about this member failed earlier in the session."""
    matter = motion.matter
    if matter is None or matter.purpose not in ABOUT_ONE:
        return
    failed = sum(
        (earlier.matter.purpose, earlier.matter.names) == (matter.purpose, matter.names)
        for earlier in state.motions.values()
        if earlier.matter and earlier.result and not earlier.result.passed
        if earlier.opened_seq < motion.opened_seq
    )
    if failed:
        yield _text("put_again", text=without_stop(motion_text(motion)), n=failed)


def discarded_count_sentences(state: State, motion: Motion) -> Iterator[str]:
    """Yields sentences on secret vote counts that were confirmed, then voided or corrected."""
    slip = motion.slip
    counting = motion.counting
    if slip is None:
        return
    heads = [say(f"ballots.column.{column}") for column in slip.columns]
    for sheet in counting.shown:
        if sheet == counting.sheet and motion.stage is not MotionStage.VOID:
            continue
        words = box_text if motion.box else _text
        sentences = [
            words("set_aside", text=without_stop(motion_text(motion))),
            _papers(sheet, bool(motion.box)),
        ]
        for person, marks in zip(slip.names or ("",), sheet.marks, strict=True):
            key = "row_set_aside" if person else "question"
            sentences.append(
                _text(key, name=listed_name(state, person), marks=_marks(heads, marks))
            )
        yield " ".join(sentences)


def _marks(heads: Sequence[str], marks: Sequence[int]) -> str:
    pairs = zip(heads, marks, strict=True)
    return "; ".join(_text("mark", column=head.lower(), n=n) for head, n in pairs)


def _papers(of: Sheet | PaperFacts, on_devices: bool = False) -> str:
    sums = {name: getattr(of, name) for name in ("issued", "returned", "valid", "invalid")}
    return box_text("ballots", **sums) if on_devices else _text("papers", **sums)


def paper_paragraphs(paper: PaperFacts, box: BoxFacts | None) -> Iterator[Paragraph]:
    """Yields a secret vote's counts and result as sentences, for reading the minutes aloud."""
    yield slip_count_paragraph(paper, box)
    for row in paper.rows:
        marks = _marks(paper.columns, row.marks)
        params = {"name": row.name, "marks": marks, "verdict": row.verdict_vi.lower()}
        yield paragraph(_text("row" if row.name else "question", **params))
    yield from paper_outcome(paper, box)


def slip_count_paragraph(paper: PaperFacts, box: BoxFacts | None) -> Paragraph:
    words, voters = (box_text, box.voted) if box else (_text, paper.in_room)
    away = paper.base - voters
    serving = ", ".join(box.board if box else paper.board)
    sentences = (
        _text("board", names=", ".join(paper.elected_board) or serving),
        *([words("board_serving", names=serving)] if paper.elected_board else []),
        words("voters_away" if away else "voters", base=paper.base, here=voters, away=away),
        _papers(paper, bool(box)),
    )
    return paragraph(" ".join(sentences))


def paper_outcome(paper: PaperFacts, box: BoxFacts | None) -> Iterator[Paragraph]:
    effect = (Run(f" {paper.effect}"),) if paper.effect else ()
    yield Paragraph((Run(_text("result", sentence=paper.sentence), True), *effect))
    if box:
        yield paragraph(" ".join(opening_sentences(box)))
        return
    names = ", ".join(paper.confirmed_by)
    photo = paper.photo[:12].upper()
    yield paragraph(_text("confirmed", names=names, line=paper.photo_seq, photo=photo))


def paper_table(paper: PaperFacts) -> Table:
    first = 1 if paper.form == "question" else 0  # which has no names
    head = (_text("column_name"), *paper.columns, _text("column_result"))
    weights = (6, *(3 for _ in paper.columns), 5)
    rows = ((row.name, *map(str, row.marks), row.verdict_vi) for row in paper.rows)
    return Table(weights[first:], head[first:], tuple(row[first:] for row in rows))
