"""The chair's step at an item whose draft resolution nobody has written."""

from server.session.law.agenda import next_motion_id
from server.session.law.matters import next_to_put
from server.session.law.missing_draft import has_draft, lacks_its_draft
from server.session.law.refusal import Unlawful
from server.session.log.state import Item, State
from server.session.view.acts import as_refusal, make_act
from server.session.view.models import Act, NextStep
from voting.decision import DecisionKind


def with_resolution_stated(state: State, step: NextStep) -> NextStep:
    """Blocks a step towards a vote on nothing, and offers to state the resolution instead."""
    if step.blocked or step.act is None or state.current is None or state.pending:
        return step
    item = state.items[state.current]
    if not _has_no_words(state, item, step.act):
        return step
    blocked = as_refusal(Unlawful("draft_not_there", number=item.label))
    first = step.first or _stating(state, item)
    return step.model_copy(update={"blocked": blocked, "first": first})


def _has_no_words(state: State, item: Item, act: Act) -> bool:
    line = item.line
    motion = next_to_put(state)
    if motion and act.body.get("motion") == motion.id:
        # The draft was withdrawn after convening, or an earlier release convened the session.
        return lacks_its_draft(state, motion)
    unworded = line.decision == DecisionKind.RESOLUTION and not line.motion
    return act.command == "propose-motion" and unworded and not has_draft(state, line.id)


def _stating(state: State, item: Item) -> Act:
    """Asks for the resolution's words, and opens the vote on them."""
    body = {"item": item.line.id, "text": "", "decision": DecisionKind.RESOLUTION.value}
    vote = {"motion": next_motion_id(state), "why_ordinary": "", "why_unheard": ""}
    act = make_act("state_resolution", "propose-motion", body, number=item.label)
    return act.model_copy(update={"then": [make_act("open_vote", "open-vote", vote)]})
