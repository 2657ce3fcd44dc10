"""Applies events on draft resolutions, amendments and their votes to the session's state."""

from datetime import datetime
from typing import Any

from server.session.log import events
from server.session.log.copying import replace
from server.session.log.drafts import CommentFate, Draft, DraftAmendment, DraftVersion, revised_text
from server.session.log.events import LoggedEvent
from server.session.log.resolution import EMPTY, Part, positions, with_cell, with_part
from server.session.log.resolution_tree import branch, with_addition, without_branch
from server.session.log.state import State
from voting.decision import DecisionKind


def apply_draft_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies a draft resolution event to the state; returns None for any other event."""
    match logged.event:
        case events.DraftRevised() as event:
            draft = _add_version(state.drafts.get(event.item), event, logged)
            if state.draft_of(event.item) is None:
                draft = replace(draft, replaces=_motions_without_draft(state, event.item))
            return _with_draft(state, draft)
        case events.DraftWithdrawn(item):
            withdrawn_draft = replace(
                state.drafts[item], withdrawn_at=logged.time, settled=frozenset()
            )
            return _with_draft(state, withdrawn_draft)
        case events.AmendmentProposed() as event:
            draft = state.drafts[event.item]
            amendment = proposed_amendment(draft, event, logged.actor, logged.time)
            amendments = (*draft.amendments, replace(amendment, from_comment=bool(event.comment)))
            draft = _set_comment_fate(draft, event.comment, "amendment")
            return _with_draft(state, replace(draft, amendments=amendments))
        case events.CommentsReceived(item, comments):
            draft = replace(state.drafts[item], comments=tuple((key, "open") for key in comments))
            return _with_draft(state, draft)
        case events.CommentAnswered(item, comment, answer):
            return _with_draft(state, _set_comment_fate(state.drafts[item], comment, answer))
        case events.AmendmentWithdrawn(amendment_id):
            return _with_draft(
                state,
                _update_amendment(
                    _draft_of_amendment(state, amendment_id), amendment_id, fate="withdrawn"
                ),
            )
        case events.AmendmentSetAside(amendment_id):
            return _with_draft(
                state,
                _update_amendment(
                    _draft_of_amendment(state, amendment_id), amendment_id, fate="set_aside"
                ),
            )
        case _:
            return None


def with_vote_result(state: State, motion_id: str) -> State:
    """Records an announced vote's outcome on the draft. A text change is a separate entry."""
    motion = state.motions[motion_id]
    if (question := motion.draft) is None or motion.result is None:
        return state
    draft = state.drafts[motion.item]
    has_passed = motion.result.passed
    if amendment := draft.amendment(question.amendment):
        draft = _update_amendment(draft, amendment.id, fate="adopted" if has_passed else "rejected")
        decided_parts = {amendment.part, *(part.id for part in amendment.removes)}
        draft = replace(draft, settled=draft.settled | decided_parts) if has_passed else draft
    elif question.part is not None:
        decided_parts = {part.id for part in branch(draft.current.text, question.part)}
        draft = replace(draft, settled=draft.settled | decided_parts)
    elif has_passed:
        draft = replace(draft, adopted_by=motion_id)
    else:
        draft = replace(draft, rejected=question.version, settled=frozenset())
    return _with_draft(state, draft)


def _with_draft(state: State, draft: Draft) -> State:
    return replace(state, drafts={**state.drafts, draft.item: draft}, minutes_stale=True)


def _motions_without_draft(state: State, item: str) -> tuple[str, ...]:
    """Returns the ids of the item's resolution motions that refer to no draft."""
    planned_motion_text = state.items[item].line.motion
    return tuple(
        motion.id
        for motion in state.motions_on(item)
        if motion.draft is None
        and (motion.kind is DecisionKind.RESOLUTION or motion.text == planned_motion_text)
    )


def _draft_of_amendment(state: State, amendment: str) -> Draft:
    """Returns the draft that has this amendment. Raises KeyError."""
    return {row.id: draft for draft in state.drafts.values() for row in draft.amendments}[amendment]


def _update_amendment(draft: Draft, amendment_id: str, **change: Any) -> Draft:
    amendments = (
        replace(amendment, **change) if amendment.id == amendment_id else amendment
        for amendment in draft.amendments
    )
    return replace(draft, amendments=tuple(amendments))


def _set_comment_fate(draft: Draft, comment: str | None, fate: CommentFate) -> Draft:
    fates = tuple(
        (comment_id, fate if comment_id == comment else old_fate)
        for comment_id, old_fate in draft.comments
    )
    return replace(draft, comments=fates)


def _add_version(old_draft: Draft | None, event: events.DraftRevised, logged: LoggedEvent) -> Draft:
    """Adds a version to a draft, or starts a draft, and records what became of its amendment."""
    old_text = old_draft.current.text if old_draft else EMPTY
    text = revised_text(old_text, event)
    old_wordings = {(part.id, part.wording) for part in old_text.parts}
    new_wordings = {(part.id, part.wording) for part in text.parts}
    version = DraftVersion(
        number=event.version,
        hash=event.hash,
        text=text,
        touched=frozenset(part_id for part_id, _ in old_wordings ^ new_wordings),
        cause=event.cause,
        by=logged.actor,
        at=logged.time,
        asked_by=event.asked_by,
        reason=event.reason,
        amendment=event.amendment,
    )
    if old_draft is None:
        return Draft(event.item, (version,), circulated=1)
    draft = replace(old_draft, versions=(*old_draft.versions, version), withdrawn_at=None)
    if old_draft.withdrawn or event.cause == "circulated":
        draft = replace(draft, circulated=len(draft.versions))
    if amendment := draft.amendment(event.amendment):
        is_as_proposed = text.wording(amendment.part) == amendment.proposed.wording(amendment.part)
        if event.cause == "voted":
            fate = "adopted"
        elif is_as_proposed:
            fate = "taken"
        else:
            fate = "reworded"
        draft = _update_amendment(draft, amendment.id, fate=fate, taken_in=len(draft.versions))
    return draft


def proposed_amendment(
    draft: Draft, event: events.AmendmentProposed, actor: str, at: datetime
) -> DraftAmendment:
    """Builds an amendment from its event, with the text that would result from adopting it."""
    text = draft.current.text
    old_part: Part | None = None
    new_part: Part | None = None
    preceding_part_id: str | None = None
    removed_parts: tuple[Part, ...] = ()
    if event.action == "add":
        part_id = f"added-{event.id}"
        while text.part(part_id):  # added in the sitting or session that the text came from
            part_id += "x"
        preceding_part_id = event.part
        proposed_text = with_addition(
            text, Part(part_id, "point", event.text), preceding_part_id, bool(event.inside)
        )
        position = positions(proposed_text.parts)[part_id]
        new_part = proposed_text.part(part_id)
    else:
        old_part = {part.id: part for part in text.parts}[event.part or ""]
        part_id = old_part.id
        position = positions(text.parts)[part_id]
        if event.action == "delete":
            proposed_text = without_branch(text, part_id)
            removed_parts = branch(text, part_id)
        else:
            new_part = _reword_part(old_part, event)
            proposed_text = with_part(text, new_part)
    return DraftAmendment(
        id=event.id,
        person=event.person,
        entered_by=event.person if event.carried else actor,
        at=at,
        version=len(draft.versions),
        action=event.action,
        part=part_id,
        after=preceding_part_id,
        old=old_part,
        new=new_part,
        position=position,
        proposed=proposed_text,
        removes=removed_parts,
        carried=bool(event.carried),
    )


def _reword_part(part: Part, event: events.AmendmentProposed) -> Part:
    return with_cell(part, event.cell, event.text) if event.cell else replace(part, text=event.text)
