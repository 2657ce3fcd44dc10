"""The passages on an item's presenter, its text and the papers shown. From wording 6 on."""

from collections.abc import Iterable, Iterator, Sequence

from server.base.texts import say, wording_before
from server.session.log.item_texts import Presentation
from server.session.log.resolution import Part, labels
from server.session.log.state import Item, State
from server.session.minutes.current.quotations import Continuation, lead_in, quotation
from server.session.minutes.current.sentences import circumstance, in_quotes, text
from server.session.minutes.document import Block, Run, Table, sentence
from server.session.minutes.origins import Origin, TypedText
from server.session.minutes.table_layout import document_table


def presenter_blocks(state: State, item: Item) -> Iterator[Block]:
    if presentation := state.presentations.get(item.line.id):
        yield from _presented_blocks(state, presentation)
    elif item.started_at and not wording_before(6):
        yield from _planned_presenter_blocks(state, item)


def _presented_blocks(state: State, presentation: Presentation) -> Iterator[Block]:
    """Quotes the text: one line within the sentence, and more as paragraphs of their own."""
    name = state.name(presentation.person)
    match list(_lines_and_tables(presentation.parts)):
        case [str(line)]:
            words = sentence(TypedText(line, Origin.PREPARED)).brief()
            yield quotation("reports.record.presented", words, name=name)
        case pieces:
            origin = say(f"reports.origin.{Origin.PREPARED}")
            yield lead_in("reports.record.presented_below", name=name, origin=origin)
            for piece in _with_ends_marked(pieces):
                yield Continuation((Run(piece),)) if isinstance(piece, str) else piece


def _lines_and_tables(parts: Sequence[Part]) -> Iterator[str | Table]:
    numbers = labels(parts)
    for part in parts:
        if part.rows:
            yield document_table(part.rows)
        else:
            lines = f"{numbers[part.id]} {part.text}".split("\n")
            yield from filter(None, map(str.strip, lines))


def _with_ends_marked(pieces: Sequence[str | Table]) -> list[str | Table]:
    """Quotation marks enclose the text. A table cannot have one, so a line then says the end."""
    match pieces:
        case [str(first), *middle, str(last)]:
            return [f"“{first}", *middle, f"{last}”"]
        case _:
            return [*pieces, text("presented_end")]


def _planned_presenter_blocks(state: State, item: Item) -> Iterator[Block]:
    """The summons is only a plan, so the sentence does not say that the member spoke."""
    for member in state.members.values():
        if member.line.member_id == item.line.presenter_id:
            name = member.line.name
            name = name if member.attended else text("not_attending", name=name)
            yield circumstance(text("planned_presenter", name=name))


def shown_paper_blocks(state: State, paper_ids: Iterable[str]) -> Iterator[Block]:
    """Names each attachment once. One that has been withdrawn is left out."""
    papers = filter(None, map(state.document, dict.fromkeys(paper_ids)))
    names = "; ".join(in_quotes(paper.name).cited() for paper in papers)
    if names and not wording_before(6):
        yield circumstance(text("shown_papers", names=names))
