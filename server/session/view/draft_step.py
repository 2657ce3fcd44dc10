"""Chooses the chair's step at an item with a draft: each open amendment, then the whole text."""

from dataclasses import dataclass, replace

from server.session.law import draft_votes, matters, motions, secret_ballots
from server.session.law.drafts import require_revisable
from server.session.law.refusal import Unlawful
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.state import Motion, MotionStage, State
from server.session.minutes.draft_places import place_at
from server.session.view.acts import make_act, matter_act
from server.session.view.models import Act
from voting.matter import Matter, Purpose
from voting.paper import Slip


@dataclass(frozen=True, slots=True)
class Offer:
    """An action offered to the chair, and the motion whose vote it would open."""

    act: Act
    motion: Motion | None = None


def draft_offers(state: State) -> list[Offer]:
    """Returns the chair's next action on the current draft, then alternatives; may be empty."""
    draft = state.draft_of(state.current)
    if draft is None or draft.adopted_by is not None:
        return []
    waiting = matters.next_to_put(state)
    if waiting and _goes_first(waiting, draft):
        return []
    if draft.open_amendments:
        return _about_amendment(state, draft, draft.open_amendments[0])
    if draft.rejected == draft.current.number:
        return []
    motion = draft_votes.whole_motion(state, draft)
    version = draft.current.number
    body = {"item": draft.item, "version": version}
    put = Act(code="put_draft", command="put-draft", body=body, params={"version": version})
    # On paper the press only proposes it; the steps of a paper ballot follow.
    others = [*editing_acts(state), *_secret_acts(state, motion, put)]
    return [Offer(put, None if motion.slip else motion), *map(Offer, others)]


def _secret_acts(state: State, motion: Motion, put: Act) -> list[Act]:
    """Offers a secret vote on the draft, as the usual action opens a public vote at once."""
    if motion.slip or not _secret_possible(state, motion):
        return []
    act = make_act("secret_draft", "put-draft", {**put.body, "open": False}, **put.params)
    act.then.append(matter_act(state, Purpose.SECRET, of=motion.id))
    return [act]


def _secret_possible(state: State, motion: Motion) -> bool:
    """Whether this motion could be voted in secret, on devices or on paper."""
    try:
        matters.require_in_order(state, Matter(Purpose.BOARD))
    except Unlawful:
        return False
    on_paper = secret_ballots.paper_possible(state, replace(motion, slip=Slip("question")))
    return on_paper or motions.devices_allowed(state, motion.kind, motion.item)


def _goes_first(waiting: Motion, draft: Draft) -> bool:
    """Whether a waiting motion takes precedence over the draft's own next action.

    A void vote on an amendment or a part is not suggested again.
    """
    if waiting.draft is None:
        return True
    if waiting.draft.whole:
        return not draft.open_amendments
    return waiting.stage is MotionStage.PROPOSED


def editing_acts(state: State) -> list[Act]:
    draft = state.draft_of(state.current)
    if draft is None or draft.adopted_by is not None:
        return []
    return [Act(code="edit_draft", command="edit-draft", body={"item": draft.item}, params={})]


def _about_amendment(state: State, draft: Draft, amendment: DraftAmendment) -> list[Offer]:
    def act(command: str) -> Act:
        params: dict[str, str | int | None] = {
            "name": state.name(amendment.person),
            "place": place_at(amendment.position),
            "count": len(draft.open_amendments),
        }
        body = {"amendment": amendment.id}
        return Act(code=command.replace("-", "_"), command=command, body=body, params=params)

    set_aside = Offer(act("set-aside-amendment"))
    try:
        motion = draft_votes.amendment_motion(state, draft, amendment)
    except Unlawful:  # its part has changed meanwhile
        return [set_aside, *map(Offer, editing_acts(state))]
    put = Offer(act("put-amendment"), None if motion.slip else motion)
    try:
        require_revisable(draft, draft.amended(amendment))
    except Unlawful:  # only a vote can bring it in
        return [put, set_aside]
    return [Offer(act("take-amendment")), set_aside, put]
