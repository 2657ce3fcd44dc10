"""Data and passages of minutes and report on draft resolutions and their amendments."""

from collections.abc import Iterable
from dataclasses import dataclass
from functools import partial
from typing import Annotated, get_args

from pydantic import Field

from server.session.log.drafts import IN_TEXT, CommentFate, Draft, DraftAmendment, Fate
from server.session.log.events import AmendmentAction
from server.session.log.resolution import PartKind, labels
from server.session.log.state import State
from server.session.minutes.document import Paragraph, paragraph, sentence
from server.session.minutes.origins import Origin, TypedText, cite, noted
from server.session.minutes.phrases import place_at, quoted, without_stop

_OMITTED_IF_EMPTY = Field(exclude_if=lambda value: not value)  # earlier releases lack the key


def text(key: str, /, **params: object) -> str:
    return cite(f"drafts.minutes.{key}", **params)


@dataclass(frozen=True, slots=True)
class PartFacts:
    kind: PartKind
    label: str
    text: TypedText


@dataclass(frozen=True, slots=True)
class DraftTaskFacts:
    name: str  # empty if the row names no member
    text: TypedText
    due: str | None  # ISO date


@dataclass(frozen=True, slots=True)
class CellChangeFacts:
    row: int
    old: TypedText
    new: TypedText


@dataclass(frozen=True, slots=True)
class AmendmentFacts:
    name: str
    entered_by: str  # a name, if it is not the proposer's
    version: int  # that it was proposed to, and in which `place` is counted
    action: AmendmentAction
    place: str
    text: TypedText  # the proposed words, or those to be deleted
    fate: Fate
    taken_in: int | None
    changed_again: bool  # accepted, but the part was changed again later
    from_comment: Annotated[bool, _OMITTED_IF_EMPTY]
    cells: Annotated[tuple[CellChangeFacts, ...], _OMITTED_IF_EMPTY]


@dataclass(frozen=True, slots=True)
class RequestFacts:
    """An edit of a draft resolution that a member requested orally, for the minutes."""

    version: int
    name: str
    reason: TypedText


@dataclass(frozen=True, slots=True)
class DraftFacts:
    """A draft resolution's last version. `parts` and `tasks` are empty unless it was adopted."""

    item: int
    title: TypedText
    version: int
    hash: str
    circulated: int | None  # None: begun in the session
    withdrawn: bool
    motion: str | None
    parts: tuple[PartFacts, ...]
    tasks: tuple[DraftTaskFacts, ...]
    amendments: tuple[AmendmentFacts, ...]
    requests: tuple[RequestFacts, ...]
    comments: Annotated[tuple[CommentFate, ...], _OMITTED_IF_EMPTY]


def origin_paragraphs(draft: DraftFacts) -> Iterable[Paragraph]:
    origin = "circulated" if draft.circulated else "begun"
    yield paragraph(text(origin, title=without_stop(draft.title), version=draft.circulated))
    if draft.comments:
        counts = {fate: draft.comments.count(fate) for fate in get_args(CommentFate)}
        fates = (text(f"comment.{fate}", count=count) for fate, count in counts.items() if count)
        yield paragraph(text("comments", count=len(draft.comments), fates=", ".join(fates)))


def request_paragraph(request: RequestFacts) -> Paragraph:
    wording = text("request", version=request.version, name=request.name)
    return paragraph(f"{wording} {sentence(request.reason).cited()}".strip())


def amendment_paragraph(change: AmendmentFacts) -> Paragraph:
    return paragraph(" ".join(_amendment(change)))


def _amendment(change: AmendmentFacts) -> Iterable[str]:
    proposed = {"name": change.name, "place": change.place, "version": change.version}
    yield text(change.action, **proposed, text=quoted(change.text))
    for cell in change.cells:
        yield text("cell", row=cell.row, old=quoted(cell.old), new=quoted(cell.new))
    if change.from_comment:
        yield text("from_comment")
    if change.entered_by:
        yield text("entered", name=change.entered_by)
    undone = change.taken_in and change.fate in ("set_aside", "rejected")
    if undone:
        yield text("fate.taken", version=change.taken_in)
    yield text(f"fate.{'undone_' if undone else ''}{change.fate}", version=change.taken_in)
    if change.changed_again:
        yield text("changed_again")


def draft_facts(state: State) -> tuple[DraftFacts, ...]:
    """Returns the session's drafts in agenda order, except those withdrawn before the opening."""
    drafts = (state.drafts[item] for item in state.items if item in state.drafts)
    opened = state.opened_at or state.time
    return tuple(
        _draft(state, draft)
        for draft in drafts
        if draft.withdrawn_at is None or draft.withdrawn_at > opened
    )


def _draft(state: State, draft: Draft) -> DraftFacts:
    version = draft.current
    text = draft.current.text
    parts, tasks = (text.parts, text.tasks) if draft.adopted_by else ((), ())
    numbers = labels(parts)
    first = draft.versions[draft.circulated - 1]
    typed = partial(TypedText, origin=Origin.VOTED if draft.adopted_by else Origin.PROPOSED)
    return DraftFacts(
        item=state.items[draft.item].line.number,
        title=typed(text.title),
        version=version.number,
        hash=version.hash,
        circulated=first.number if first.cause == "circulated" else None,
        withdrawn=draft.withdrawn,
        motion=draft.adopted_by,
        parts=tuple(PartFacts(part.kind, numbers[part.id], typed(part.text)) for part in parts),
        tasks=tuple(
            DraftTaskFacts(state.name(row.person), typed(text.words_of(row)), row.due)
            for row in tasks
        ),
        amendments=tuple(_amendment_facts(state, draft, change) for change in draft.amendments),
        comments=tuple(fate for _, fate in draft.comments),
        requests=tuple(
            RequestFacts(
                edit.number,
                state.name(edit.asked_by),
                noted(state, "edit", (draft.item, edit.number), edit.reason),
            )
            for edit in draft.versions
            if edit.asked_by and edit.amendment is None
        ),
    )


def _changed_cells(change: DraftAmendment) -> tuple[CellChangeFacts, ...]:
    typed = partial(TypedText, origin=Origin.PROPOSED)
    return tuple(CellChangeFacts(n, typed(old), typed(new)) for n, old, new in change.changed_cells)


def _amendment_facts(state: State, draft: Draft, change: DraftAmendment) -> AmendmentFacts:
    return AmendmentFacts(
        name=state.name(change.person),
        entered_by="" if change.entered_by == change.person else state.name(change.entered_by),
        version=change.version,
        action=change.action,
        place=place_at(change.position, whole=not change.new),
        text=TypedText(change.words, Origin.PROPOSED),
        from_comment=change.from_comment,
        cells=_changed_cells(change),
        fate=change.fate,
        taken_in=change.taken_in,
        changed_again=change.fate in IN_TEXT and not draft.contains(change),
    )
