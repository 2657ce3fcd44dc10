"""Recognises a motion that adopts a draft resolution which the session does not have.

The documents quote every motion, so they would claim the draft. The law accepts such a motion, as
it always has; convening and the chair's console keep it out of the log.
"""

import re

from server.base.texts import say
from server.session.law.context import CommandContext
from server.session.law.refusal import Unlawful
from server.session.law.requests import ProposeMotion
from server.session.log.state import Motion, State
from voting.decision import DecisionKind


def adopts_a_draft(text: str, decision: str) -> bool:
    """Whether a motion's words refer to a draft resolution instead of stating the resolution."""
    names_draft = re.search(say("session.motion_words.draft"), text.casefold()) is not None
    return decision == DecisionKind.RESOLUTION and names_draft


def has_draft(state: State, item: str) -> bool:
    """Whether the item has a draft resolution, as a text or as an attachment."""
    attached = any(document.item_id == item for document in state.documents)
    return attached or state.draft_of(item) is not None


def lacks_its_draft(state: State, motion: Motion) -> bool:
    adopts = motion.draft is None and adopts_a_draft(motion.text, motion.kind)
    return adopts and not has_draft(state, motion.item)


def require_no_missing_draft(context: CommandContext) -> None:
    """Refuses the chair's own words if they adopt a draft that is not there."""
    body = context.body
    state = context.state
    if not isinstance(body, ProposeMotion) or has_draft(state, body.item):
        return
    if adopts_a_draft(body.text, body.decision):
        raise Unlawful("draft_not_there", number=state.items[body.item].label)
