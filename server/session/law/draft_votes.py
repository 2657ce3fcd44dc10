"""Session commands that put a draft resolution, a part of it or an amendment to the vote.

The motion's text is generated here, and its hash covers the hash of the version that it is about.
"""

import hashlib
from dataclasses import replace

from server.base.texts import say
from server.session.law import votes
from server.session.law.agenda import proposal
from server.session.law.context import CommandContext, Events, require_no_pending_vote
from server.session.law.copied_tasks import copy_warnings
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
    """Puts the current version of the whole draft resolution to the vote."""
    body = context.body
    draft = _votable_draft(context.state, body.item)
    require_version(context.state, draft, body.version)
    return _propose_and_open(context, _whole_proposal(context.state, draft))


def _whole_proposal(state: State, draft: Draft) -> MotionProposed:
    version = draft.current
    key = "drafts.motion.of_group" if state.convened.round else "drafts.motion.whole"
    text = say(key, title=version.text.title.rstrip("."), version=version.number)
    return _draft_proposal(state, draft, text)


def put_point(context: CommandContext[PutPoint]) -> Events:
    """Puts one part of the draft to a separate vote; it is deleted if it fails."""
    body = context.body
    draft = _votable_draft(context.state, body.item)
    require_version(context.state, draft, body.version)
    text = draft.current.text
    part = text.part(body.part)
    if part is None:
        raise Unlawful("draft_part_changed")
    if not without_branch(text, part.id).parts:
        raise Unlawful("draft_only_part")
    place = place_of(text, part.id, whole=True)
    words = quotation(branch(text, part.id))
    question = say("drafts.motion.point", place=place, text=words)
    return _propose_and_open(context, _draft_proposal(context.state, draft, question, part=part.id))


def put_amendment(context: CommandContext[PutAmendment]) -> Events:
    """Puts an amendment to the vote. If it was already accepted and fails, it is reverted."""
    amended_draft, amendment = amendment_of(context.state, context.body.amendment)
    draft = _votable_draft(context.state, amended_draft.item)
    return _propose_and_open(context, _amendment_proposal(context.state, draft, amendment))


def _amendment_proposal(state: State, draft: Draft, amendment: DraftAmendment) -> MotionProposed:
    """Builds the motion on an amendment. Raises Unlawful if it cannot be voted on.

    An amendment that was accepted without a vote is already in the current text. It is taken out
    again if the vote fails, so the text without it must be valid too. Any other amendment must
    still apply to the current text.
    """
    if amendment.fate == "taken" and amendment.taken_in and draft.contains(amendment):
        text_without_amendment = restored_text(draft, amendment.part, amendment.taken_in - 1)
        text_with_amendment = draft.current.text
        require_fit_text(text_without_amendment)
    else:
        require_applicable(draft, amendment)
        text_without_amendment = draft.current.text
        text_with_amendment = draft.amended(amendment)
    if amendment.new:
        place = place_of(text_with_amendment, amendment.part, whole=False)
    else:  # a deleted part exists only in the text without the amendment
        place = place_of(text_without_amendment, amendment.part, whole=True)
    question = say(f"drafts.motion.{amendment.action}", place=place, text=amendment.words)
    changed_cells = amendment.changed_cells
    if len(changed_cells) == 1:  # the motion quotes only that cell of the table
        row, old_words, new_words = changed_cells[0]
        question = say("drafts.motion.cell", place=place, row=row, old=old_words, new=new_words)
    return _draft_proposal(state, draft, question, amendment=amendment.id)


def _votable_draft(state: State, item: str) -> Draft:
    """Returns the item's draft. Raises Unlawful unless a vote on it may be proposed now."""
    require_no_pending_vote(state)
    draft = changeable_draft(state, item)
    if state.current != item:
        raise Unlawful("item_not_current", number=state.items[item].label)
    return draft


def _draft_proposal(
    state: State, draft: Draft, text: str, amendment: str | None = None, part: str | None = None
) -> MotionProposed:
    """Builds a motion on a draft, on one of its parts, or on an amendment to it.

    If an undecided motion asks the same question, the new motion replaces it. That counts as a
    further attempt only if the earlier motion was declared void.
    """
    question = DraftQuestion(draft.current.number, draft.current.hash, amendment, part)
    kind = draft_decision(state) if question.whole else DecisionKind.ORDINARY
    event = proposal(state, draft.item, text, kind.value)
    for earlier_motion in state.motions_on(draft.item):
        is_undecided = earlier_motion.result is None and earlier_motion.repeated_by is None
        if earlier_motion.draft == question and is_undecided:
            attempt = earlier_motion.attempt
            if earlier_motion.stage is MotionStage.VOID:
                attempt += 1
            event = replace(
                event,
                attempt=attempt,
                repeats=earlier_motion.id,
                why_ordinary=earlier_motion.why_ordinary,
            )
    digest = hashlib.sha256(f"{text}\n{question.hash}".encode()).hexdigest()
    return replace(event, hash=digest, draft=question)


def _propose_and_open(context: CommandContext[Put], proposal_event: MotionProposed) -> Events:
    """Proposes a motion, and opens its vote too if the request asks for that.

    A secret vote (a motion with a slip) is only proposed, because it needs a counting board before
    it can open.
    """
    motion = proposed_motion(context.state, proposal_event)
    if not context.body.open or motion.slip is not None:
        require_askable(context.state, motion, context.now)
        return [proposal_event]
    votes.require_openable(context, motion)
    return [proposal_event, votes.opening(context, motion, motion.id)]


def require_no_draft_warning(context: CommandContext, events: Events) -> None:
    """Raises a warning if the events propose a vote on a draft that may not be ready.

    The warning names stale references. For a vote on the whole draft, it also names passages that
    the import could not read, tasks that contradict the text, and comments that have no answer.
    """
    for event in events:
        if isinstance(event, MotionProposed) and event.draft:
            sentences = question_warnings(context.state.drafts[event.item], event.draft)
            if event.draft.whole:
                sentences += _unread_passages(context.state.drafts[event.item])
                copies = copy_warnings(context.state, context.state.drafts[event.item])
                sentences += [sentence for _, sentence in copies]
                sentences += unanswered_comments(context, event.item)
            if sentences:
                raise Unlawful("warning", text=join(sentences))


def _unread_passages(draft: Draft) -> list[str]:
    """Returns a warning if the text still has an import's placeholder for unread content."""
    text = draft.current.text
    placeholder_start = say("paper_text.unread", what="").removesuffix("]")
    places = [place_of(text, part.id) for part in text.parts if placeholder_start in part.text]
    return [say("drafts.warning.unread", places=join(places, "; "))] if places else []


def whole_motion(state: State, draft: Draft) -> Motion:
    """Returns the motion that putting the whole draft resolution to the vote would create."""
    return proposed_motion(state, _whole_proposal(state, draft))


def amendment_motion(state: State, draft: Draft, amendment: DraftAmendment) -> Motion:
    """Returns the motion that putting an amendment to the vote would create. Raises Unlawful."""
    return proposed_motion(state, _amendment_proposal(state, draft, amendment))


def has_draft_to_put(context: CommandContext) -> bool:
    """Whether the current item has a draft that is not yet adopted, and no vote is pending."""
    draft = context.state.draft_of(context.state.current)
    return draft is not None and draft.adopted_by is None and context.state.pending is None
