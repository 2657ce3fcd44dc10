"""When a guest may be in the session, and what they may read.

The fold applies this after every entry, so that no command can omit it.
"""

from typing import Literal

from server.session.log.events import DocumentLine
from server.session.log.personal_matters import is_general, is_personal_item
from server.session.log.stages import RUNNING, Stage
from server.session.log.state import Guest, ItemStage, State

Bar = Literal["", "other_part", "recess", "vote", "individuals"]


def bar_of(state: State, guest: Guest) -> Bar:
    """Returns why this part of the session is closed to the guest, or "" if it is open."""
    invited_items = guest.invitation.items if guest.invitation else ()
    if state.stage not in RUNNING:
        return "other_part"
    if not invited_items and not guest.is_speaker:
        return ""
    if state.stage is Stage.RECESS:
        return "recess"
    waiting_items = (key for key, item in state.items.items() if item.stage is ItemStage.WAITING)
    item = state.current or next(waiting_items, None)
    if (
        state.stage is not Stage.ITEMS
        or item is None
        or (invited_items and item not in invited_items)
    ):
        return "other_part"
    if not guest.is_speaker:
        return ""
    if state.pending is not None:
        return "vote"
    paper = _shown_attachment(state)
    is_personal = is_personal_item(state, item) or (paper and not is_general(state, paper))
    return "individuals" if is_personal else ""


def readable_paper(state: State, guest: Guest) -> DocumentLine | None:
    """Returns the attachment that is being shown, if the guest may read it."""
    paper = _shown_attachment(state) if state.stage in RUNNING else None
    if guest.stage != "in" or paper is None or not is_general(state, paper):
        return None
    has_limited_access = guest.is_speaker or (guest.invitation and guest.invitation.items)
    of_this_item = state.current is not None and paper.item_id == state.current
    return paper if of_this_item or not has_limited_access else None


def _shown_attachment(state: State) -> DocumentLine | None:
    return state.document(state.shown.document) if state.shown else None
