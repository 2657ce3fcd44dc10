"""Builds each kind of issued document from the session log. Pure.

What the session decided is fixed text. What the secretary writes afterwards is printed in a
frame. Releases before 0.3.0 printed it between the decided passages; such a version is still
drafted that way, to be checked.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from server.base.texts import say, wording_before
from server.documents.issuing import decided, later_text, passages
from server.documents.issuing.corrections import corrections_of
from server.documents.issuing.decided import Decided, Passage, TaskTable, VotedTable
from server.documents.issuing.kinds import (
    ANNEXES,
    IN_SEALED_REPORT,
    SessionHistory,
    decisions,
    in_session_wording,
    kind_of,
    title_of,
)
from server.documents.issuing.passages import text
from server.documents.issuing.record import Record
from server.documents.reports.addendum import addendum_document, correction_facts
from server.documents.signatures.messages import Signer
from server.session.log.decided import adopted_texts
from server.session.minutes.current.sittings import citation_sentences
from server.session.minutes.current.summons import body_that_met
from server.session.minutes.document import (
    Aside,
    Block,
    Document,
    Heading,
    Paragraph,
    Signature,
    date_vi,
    paragraph,
    place_date,
    sentence,
    superior_of,
    time_vi,
)
from server.session.minutes.minutes import minutes_document, report_document, worded
from server.session.minutes.numbers import format_document_number
from server.session.minutes.origins import Origin, TypedText
from server.session.minutes.paper_ballots import paper_table
from server.session.minutes.phrases import footer, manner_of, on_behalf, quoted, within_sentence
from voting.decision import DecisionKind

# The upper committee decides these matters, so the cell's vote is only a proposal.
_ONLY_PROPOSED = (
    DecisionKind.ADMIT_MEMBER,
    DecisionKind.RECOGNISE_OFFICIAL,
    DecisionKind.STRIKE_PROBATIONARY,
    DecisionKind.EXPULSION,
)
ROMAN = ("I", "II", "III", "IV", "V", "VI", "VII", "VIII")


@dataclass(frozen=True, slots=True)
class EditableText:
    """A field of a document that the secretary fills in, with its default text."""

    key: str
    proposed: str = ""


@dataclass(frozen=True, slots=True)
class Section:
    """A numbered section of a document, omitted if it is empty."""

    key: str
    parts: Sequence[Block | Decided | EditableText]


Part = Block | Decided | EditableText | Section


@dataclass(frozen=True, slots=True)
class VersionInput:
    """The inputs of a document version other than the session log."""

    name: str
    version: int
    number: int | None
    at: datetime
    signers: tuple[Signer, ...]
    texts: Mapping[str, str]
    reason: str = ""  # why the version before it was corrected
    set_apart: bool = True  # later text stands in a frame; always so from wording 2 on


@in_session_wording
def editable_texts(history: SessionHistory, name: str) -> list[EditableText]:
    """Returns the document's editable fields in page order."""
    kind = kind_of(name)
    convened = history.state.convened
    fields = [EditableText("subject", _subject(history, name))]
    fields += [part for part in _flattened_parts(history, name) if isinstance(part, EditableText)]
    if kind not in ANNEXES:
        fields.append(EditableText("recipients", text("recipients", committee=convened.committee)))
    return fields


@in_session_wording
def decided_passages(history: SessionHistory, name: str) -> list[Passage]:
    """Returns the document's quotations of votes and conclusions in page order."""
    quotes: list[Passage] = []
    if name in IN_SEALED_REPORT:
        return quotes
    for part in _flattened_parts(history, name):
        if isinstance(part, Passage):
            quotes.append(part)
        elif isinstance(part, TaskTable | VotedTable):
            quotes += part.passages
    return quotes


def is_later_text(name: str, key: str) -> bool:
    """Whether text in this field must be marked as added after the session."""
    return name != "summons" and key != "recipients"


@in_session_wording
def later_texts(history: SessionHistory, name: str, texts: Mapping[str, str]) -> dict[str, str]:
    """Returns the texts that the secretary added after the session, by field key."""
    additions: dict[str, str] = {}
    if name in IN_SEALED_REPORT:
        return additions
    for field in editable_texts(history, name):
        is_changed = texts.get(field.key, "").strip() not in ("", field.proposed)
        if is_changed and is_later_text(name, field.key):
            additions[field.key] = texts[field.key]
    return additions


@in_session_wording
def sets_apart(_history: SessionHistory, issue: VersionInput | Record) -> bool:
    """Whether this version prints the text added after the session in a frame."""
    is_after_session = issue.name not in ("summons", *IN_SEALED_REPORT)
    # From wording 2 on, such text is always framed.
    return is_after_session and (issue.set_apart or not wording_before(2))


@in_session_wording
def draft_document(history: SessionHistory, issue: VersionInput) -> Document:
    kind = kind_of(issue.name)
    state = history.state
    convened = state.convened
    texts = {field.key: field.proposed for field in editable_texts(history, issue.name)}
    texts.update(issue.texts)
    if sets_apart(history, issue):
        subject = _subject(history, issue.name, texts)
        blocks = _blocks_with_later_text_framed(history, issue)
    else:
        subject = " ".join(texts["subject"].split()) or _subject(history, issue.name)
        parts = _CONTENT_BY_KIND[kind](history, issue.name)
        blocks = [
            *_render_parts(parts, lambda place: _paragraphs(texts[place.key])),
            *_replacement_notice(issue),
        ]
    *left_signers, right_signer = issue.signers
    is_annex = kind in ANNEXES
    behalf_line = on_behalf(convened.kind)
    right_lines: tuple[str, ...] = (right_signer.line,)
    if not is_annex and right_signer.line != behalf_line:
        right_lines = (behalf_line, right_signer.line)
    numbers = [(kind, issue.number)] if issue.number else []
    return Document(
        kind=kind,
        superior=superior_of(convened.committee),
        issuer=convened.cell_name.upper(),
        number="" if is_annex else format_document_number(kind, numbers),
        place_date="" if is_annex else place_date(convened.committee, issue.at),
        title=title_of(kind).upper(),
        subject=subject,
        addressee=text("summons.to", cell=convened.cell_name) if kind == "summons" else "",
        blocks=tuple(blocks),
        left=next((Signature((scribe.line,), scribe.name) for scribe in left_signers), None),
        recipients=() if is_annex else _recipients(texts["recipients"]),
        right=Signature(right_lines, right_signer.name),
        footer=footer(history.facts.record.state if history.facts else state),
    )


def sealed_document(name: str, history: SessionHistory) -> Document:
    if name == "addendum":
        return addendum_document(history.ended, correction_facts(history.state))
    if name == "minutes":
        return minutes_document(history.ended, history.read)
    return report_document(history.ended)


def document_of(record: Record, history: SessionHistory) -> Document:
    if record.name in IN_SEALED_REPORT:
        return sealed_document(record.name, history)
    issue = VersionInput(
        name=record.name,
        version=record.version,
        number=record.number,
        at=record.issued_at,
        signers=record.printed_signers,
        texts=record.texts,
        reason=record.reason,
        set_apart=record.set_apart,
    )
    return draft_document(history, issue)


def source_log_head(history: SessionHistory) -> tuple[int, str]:
    """Returns (seq, hash) of the last log entry that a document covers: the end, or the latest."""
    facts = history.facts
    state = history.state
    return (facts.head_seq, facts.head) if facts else (state.seq, state.head)


def _subject(history: SessionHistory, name: str, texts: Mapping[str, str] | None = None) -> str:
    for passage in decided_passages(history, name):
        if passage.form == "subject":
            return passage.marked(texts or {})
    topic = TypedText(history.state.convened.title, Origin.SUMMONS)
    if kind_of(name) == "decision":
        vote = decisions(history)[name]
        topic = next(item.title for item in history.ended.items if vote in item.votes)
    return text(f"{kind_of(name)}.subject", title=quoted(topic.map(within_sentence)))


def _recipients(field_text: str) -> tuple[str, ...]:
    names = filter(None, (line.strip(" -;.,") for line in field_text.splitlines()))
    first, last = say("reports.report.recipients"), say("reports.report.recipient_keep")
    return (first, *(f"- {name};" for name in names), last)


def _flattened_parts(
    history: SessionHistory, name: str
) -> Iterator[Block | Decided | EditableText]:
    for part in _CONTENT_BY_KIND[kind_of(name)](history, name):
        yield from part.parts if isinstance(part, Section) else [part]


def _render_parts(
    parts: Iterable[Part],
    fill: Callable[[EditableText], Iterable[Block]],
    corrected_texts: Mapping[str, str] | None = None,
) -> Iterator[Block]:
    """Turns parts into blocks, and numbers the sections that have any content."""
    numerals = iter(ROMAN)
    for part in parts:
        if isinstance(part, EditableText):
            yield from fill(part)
        elif isinstance(part, Decided):
            yield from part.blocks(corrected_texts or {})
        elif not isinstance(part, Section):
            yield part
        elif section_blocks := list(_render_parts(part.parts, fill, corrected_texts)):
            yield Heading(f"{next(numerals)}. {text(f'section.{part.key}')}")
            yield from section_blocks


def _paragraphs(words: str) -> list[Paragraph]:
    return [paragraph(line) for line in words.splitlines() if line]


def _replacement_notice(issue: VersionInput) -> list[Paragraph]:
    params = {"version": issue.version, "former": issue.version - 1}
    words = text("corrected", **params, reason=sentence(issue.reason))
    return [paragraph(words)] if issue.version > 1 else []


def _blocks_with_later_text_framed(history: SessionHistory, issue: VersionInput) -> list[Block]:
    """Lays out a document with the text added after the session boxed below the decided text.

    Added legal grounds ("pursuant to ...") get a box of their own.
    """
    additions = later_texts(history, issue.name, issue.texts)
    grounds = later_text.frame(later_text.written("grounds", additions.pop("grounds", "")))

    def fill(place: EditableText) -> Sequence[Block]:
        return grounds if grounds and place.key == "grounds" else _paragraphs(place.proposed)

    blocks = list(
        _render_parts(_CONTENT_BY_KIND[kind_of(issue.name)](history, issue.name), fill, issue.texts)
    )
    corrections = corrections_of(decided_passages(history, issue.name), issue.texts)
    blocks += later_text.frame(
        (
            *_replacement_notice(issue),
            *(line for correction in corrections for line in later_text.stated(correction)),
            *(line for addition in additions.items() for line in later_text.written(*addition)),
        )
    )
    if any(isinstance(block, Aside) for block in blocks):
        blocks.append(paragraph(text("later.end")))
    return blocks


# The functions below yield the content of each kind of document. The content ends with a short
# paragraph derived from the log, which stays on one page with the signatures.


def _resolution(history: SessionHistory, _name: str) -> Iterator[Part]:
    # From wording 4 on, the resolution consists of the adopted texts, if there are any.
    if adopted_texts(history.state) and not wording_before(4):
        yield from (*decided.adopted_resolutions(history), EditableText("more"))
        return
    yield from (
        _adopted_draft_content(history)
        if adopted_texts(history.state)
        else _content_without_draft(history)
    )
    yield passages.according_to_minutes(history.ended, "resolution.end")


def _adopted_draft_content(history: SessionHistory) -> Iterator[Part]:
    """Yields the content of the resolution document up to wording 3, if a draft was adopted."""
    yield from decided.adopted_resolutions(history)
    yield from worded().introduction(history.ended)
    yield EditableText("more")


def _content_without_draft(history: SessionHistory) -> Iterator[Part]:
    facts = history.ended
    yield from worded().introduction(facts)
    yield EditableText("opening")
    yield Section("review", [EditableText("review"), *worded().reviews(facts)])
    yield Section(
        "resolved",
        [*decided.passed_motions(history, DecisionKind.RESOLUTION), EditableText("plan")],
    )
    yield Section("tasks", [*worded().tasks(facts), EditableText("carrying_out")])
    yield Section("score", list(worded().score(facts)))


def _conclusion(history: SessionHistory, _name: str) -> Iterator[Part]:
    facts = history.ended
    yield from worded().introduction(facts)
    yield Section("concluded", [*decided.conclusions(facts), EditableText("more")])
    yield Section("tasks", [*worded().tasks(facts), EditableText("carrying_out")])
    yield passages.according_to_minutes(facts, "conclusion.end")


def _decision(history: SessionHistory, name: str) -> Iterator[Part]:
    facts = history.ended
    vote = decisions(history)[name]
    yield EditableText("grounds", text("decision.grounds"))
    yield passages.according_to_minutes(
        facts, "decision.voted", result=passages.approval_share(vote)
    )
    is_proposal = vote.matter.proposes if vote.matter else vote.decision in _ONLY_PROPOSED
    # Before wording 4, the heading named the cell even if another body had met.
    body = facts.cell_name if wording_before(4) else body_that_met(history.state)
    yield Heading(
        text("decision.proposes" if is_proposal else "decision.decides", cell=body.upper())
    )
    passage = decided.motion_passage(facts, vote)
    label = text("decision.article", n=1)
    yield replace(passage, name=label.rstrip("."), form="paragraph", label=label)
    if vote.paper and vote.paper.form != "question":
        yield paper_table(vote.paper)
    if is_proposal:
        yield paragraph(say("ballots.effect.proposed"))
    yield EditableText("more")
    yield paragraph(text("decision.end"), text("decision.article", n=2))


def _notice(history: SessionHistory, _name: str) -> Iterator[Part]:
    facts = history.ended
    yield from worded().introduction(facts)
    # A notice leaves out the decisions that are about a person.
    general_kinds = (DecisionKind.RESOLUTION, DecisionKind.ORDINARY)
    yield Section("passed", list(decided.passed_motions(history, *general_kinds)))
    yield Section("tasks", list(worded().tasks(facts)))
    yield Section("other", [EditableText("more")])
    # Wording 4 added a closing sentence for the notice of a committee's session.
    is_committee_notice = history.state.convened.kind == "committee" and not wording_before(4)
    yield paragraph(text("notice.end_committee" if is_committee_notice else "notice.end"))


def _summons(history: SessionHistory, _name: str) -> Iterator[Part]:
    state = history.state
    convened = history.state.convened
    yield paragraph(text("summons.begin", cell=convened.cell_name, title=quoted(convened.title)))
    yield paragraph(f"{time_vi(state.starts_at)}, {date_vi(state.starts_at)}.", text("summons.at"))
    manner = manner_of(convened.mode, state.place)
    yield paragraph(sentence(manner), text("summons.where"))
    yield from map(paragraph, citation_sentences(state))
    if state.items:
        yield Heading(text("summons.agenda"))
    for item in state.items.values():
        yield paragraph(f"{item.line.number}. {sentence(item.line.title)}")
    yield EditableText("prepare")
    if state.rules.flag("words.recognised") and not convened.one_room:
        yield paragraph(say("words.summons"))
    yield paragraph(text("summons.end"))


def _attendance(history: SessionHistory, _name: str) -> Iterator[Part]:
    yield from worded().session(history.ended)
    yield from worded().attendance(history.ended)
    yield EditableText("more")
    yield passages.according_to_minutes(history.ended, "annex")


def _tally(history: SessionHistory, _name: str) -> Iterator[Part]:
    facts = history.ended
    yield from worded().session(facts)
    yield Section("sum", list(worded().results(facts)))
    yield Section("each", list(worded().each_vote(facts)))
    yield EditableText("more")
    yield passages.according_to_minutes(facts, "annex")


_CONTENT_BY_KIND: dict[str, Callable[[SessionHistory, str], Iterator[Part]]] = {
    "resolution": _resolution,
    "conclusion": _conclusion,
    "decision": _decision,
    "notice": _notice,
    "summons": _summons,
    "attendance": _attendance,
    "tally": _tally,
}
