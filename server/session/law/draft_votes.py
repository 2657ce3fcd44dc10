"""Session commands that put a draft resolution, a part of it or an amendment to the vote.

The motion's text is generated here, and its hash covers the hash of the version that it is about.
"""

import hashlib
from dataclasses import replace

from server.base.texts import say
from server.session.law import votes
from server.session.law.agenda import proposal
from server.session.law.context import CommandContext, Events, require_no_pending_vote
from server.session.law.draft_amendments import require_applicable, restored_text
from server.session.law.draft_comments import unanswered_comments
from server.session.law.draft_references import question_warnings
from server.session.law.draft_requests import Put, PutAmendment, PutDraft, PutPoint
from server.session.law.draft_text import require_fit_text
from server.session.law.drafts import (
    amendment_of,
    changeable_draft,
    require_askable,
    require_version,
)
from server.session.law.kinds import draft_decision
from server.session.law.refusal import Unlawful
from server.session.log.drafts import Draft, DraftAmendment
from server.session.log.events import DraftQuestion, MotionProposed
from server.session.log.fold_votes import proposed_motion
from server.session.log.resolution_tree import branch, quotation, without_branch
from server.session.log.state import Motion, MotionStage, State
from server.session.minutes.phrases import place_of
from voting.decision import DecisionKind
from voting.translatable import join


def put_draft(context: CommandContext[PutDraft]) -> Events:
    body = context.body
    draft = _draft_at_hand(context.state, body.item)
    require_version(context.state, draft, body.version)
    return _put(context, _whole_proposal(context.state, draft))


def _whole_proposal(state: State, draft: Draft) -> MotionProposed:
    version = draft.current
    key = "drafts.motion.of_group" if state.convened.round else "drafts.motion.whole"
    text = say(key, title=version.text.title.rstrip("."), version=version.number)
    return _proposal(state, draft, text)


def put_point(context: CommandContext[PutPoint]) -> Events:
    """Puts one part of the draft to a separate vote; it is deleted if it fails."""
    body = context.body
    draft = _draft_at_hand(context.state, body.item)
    require_version(context.state, draft, body.version)
    text = draft.current.text
    if (part := text.part(body.part)) is None:
        raise Unlawful("draft_part_changed")
    if not without_branch(text, part.id).parts:
        raise Unlawful("draft_only_part")
    place = place_of(text, part.id, whole=True)
    words = quotation(branch(text, part.id))
    question = say("drafts.motion.point", place=place, text=words)
    return _put(context, _proposal(context.state, draft, question, part=part.id))


def put_amendment(context: CommandContext[PutAmendment]) -> Events:
    """Puts an amendment to the vote. If it was already accepted and fails, it is reverted."""
    holder, amendment = amendment_of(context.state, context.body.amendment)
    draft = _draft_at_hand(context.state, holder.item)
    return _put(context, _amendment_proposal(context.state, draft, amendment))


def _amendment_proposal(state: State, draft: Draft, amendment: DraftAmendment) -> MotionProposed:
    if amendment.fate == "taken" and amendment.taken_in and draft.contains(amendment):
        before = restored_text(draft, amendment.part, amendment.taken_in - 1)
        after = draft.current.text
        require_fit_text(before)
    else:
        require_applicable(draft, amendment)
        before = draft.current.text
        after = draft.amended(amendment)
    place = place_of(after if amendment.new else before, amendment.part, whole=not amendment.new)
    question = say(f"drafts.motion.{amendment.action}", place=place, text=amendment.words)
    if len(cells := amendment.changed_cells) == 1:
        row, old, new = cells[0]
        question = say("drafts.motion.cell", place=place, row=row, old=old, new=new)
    return _proposal(state, draft, question, amendment=amendment.id)


def _draft_at_hand(state: State, item: str) -> Draft:
    require_no_pending_vote(state)
    draft = changeable_draft(state, item)
    if state.current != item:
        raise Unlawful("item_not_current", number=state.items[item].label)
    return draft


def _proposal(
    state: State, draft: Draft, text: str, amendment: str | None = None, part: str | None = None
) -> MotionProposed:
    """Builds the motion on a draft, replacing an undecided motion on the same question."""
    question = DraftQuestion(draft.current.number, draft.current.hash, amendment, part)
    kind = draft_decision(state) if question.whole else DecisionKind.ORDINARY
    event = proposal(state, draft.item, text, kind.value)
    for before in state.motions_on(draft.item):
        if before.draft == question and before.result is None and before.repeated_by is None:
            attempt = before.attempt + (before.stage is MotionStage.VOID)
            event = replace(
                event, attempt=attempt, repeats=before.id, why_ordinary=before.why_ordinary
            )
    digest = hashlib.sha256(f"{text}\n{question.hash}".encode()).hexdigest()
    return replace(event, hash=digest, draft=question)


def _put(context: CommandContext[Put], proposed: MotionProposed) -> Events:
    """Proposes a motion and opens its vote if asked, unless secret: that needs counters first."""
    motion = proposed_motion(context.state, proposed)
    if not context.body.open or motion.slip is not None:
        require_askable(context.state, motion, context.now)
        return [proposed]
    votes.require_openable(context, motion)
    return [proposed, votes.opening(context, motion, motion.id)]


def require_no_draft_warning(context: CommandContext, events: Events) -> None:
    """Warns before a vote on a draft of stale references, unread passages and open comments."""
    for event in events:
        if isinstance(event, MotionProposed) and event.draft:
            sentences = question_warnings(context.state.drafts[event.item], event.draft)
            if event.draft.whole:
                sentences += _unread_passages(context.state.drafts[event.item])
                sentences += unanswered_comments(context, event.item)
            if sentences:
                raise Unlawful("warning", text=join(sentences))


def _unread_passages(draft: Draft) -> list[str]:
    """Returns a warning if the text still has an import's placeholder for unread content."""
    text = draft.current.text
    mark = say("paper_text.unread", what="").removesuffix("]")
    places = [place_of(text, part.id) for part in text.parts if mark in part.text]
    return [say("drafts.warning.unread", places=join(places, "; "))] if places else []


def whole_motion(state: State, draft: Draft) -> Motion:
    """Returns the motion that putting the whole draft resolution to the vote would create."""
    return proposed_motion(state, _whole_proposal(state, draft))


def amendment_motion(state: State, draft: Draft, amendment: DraftAmendment) -> Motion:
    """Returns the motion that putting an amendment to the vote would create. Raises Unlawful."""
    return proposed_motion(state, _amendment_proposal(state, draft, amendment))


def draft_to_put(context: CommandContext) -> bool:
    draft = context.state.draft_of(context.state.current)
    return draft is not None and draft.adopted_by is None and context.state.pending is None
