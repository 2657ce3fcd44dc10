"""Session commands for showing an attachment on everybody's screen."""

from itertools import islice

from pydantic import Field

from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command
from server.session.log.events import AgendaLine, PaperPutAway, PaperShown
from server.session.log.personal_matters import is_general
from server.session.log.stages import Stage
from server.session.log.state import State
from server.session.log.telephone_hold import paper_is_barred

STAGES = frozenset({Stage.OPEN, Stage.AGENDA, Stage.ITEMS, Stage.CONCLUDING})
MAX_SHOWINGS = 1000  # in one session: one move every ten seconds for almost three hours


class ShowPaper(Command):
    document: str = Field(max_length=64)
    page: int = Field(default=1, ge=1)
    block: int | None = Field(default=None, ge=0, le=100_000)
    mark: str = Field(default="", pattern=r"^([0-9a-f]{4})?$")


def has_papers(context: CommandContext) -> bool:
    return bool(context.state.documents)


def is_showing(context: CommandContext) -> bool:
    return context.state.shown is not None


def show_paper(context: CommandContext[ShowPaper]) -> Events:
    body = context.body
    state = context.state
    paper = state.document(body.document)
    if paper is None:
        raise Unlawful("shown_paper_unknown")
    if body.page > paper.pages:
        raise Unlawful("shown_page_unknown", pages=paper.pages)
    if any(call.in_room for call in state.calls.values()) and paper_is_barred(state, paper.id):
        raise Unlawful("shown_paper_callers_listen")
    place = PaperShown(paper.id, body.page, body.block, body.mark)
    if place == state.shown:
        return []
    if len(state.showings) >= MAX_SHOWINGS:
        raise Unlawful("shown_too_often", most=MAX_SHOWINGS)
    return [place]


def put_paper_away(context: CommandContext) -> Events:
    return [PaperPutAway()] if is_showing(context) else []


def opening_paper(state: State, item: AgendaLine) -> Events:
    """Returns the event that shows an agenda item's first attachment when the item starts.

    A vote, a draft or the item's text comes first. A paper about people is shown only on purpose.
    """
    if item.id in state.texts:
        return []
    # Before law 2, no attachment was shown automatically.
    if not state.convened.under_law(2) or item.kind == "vote" or state.draft_of(item.id):
        return []
    papers = (doc for doc in state.documents if doc.item_id == item.id and is_general(state, doc))
    return [PaperShown(doc.id, 1, 0) for doc in islice(papers, 1)]
