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
            draft = _revised(state.drafts.get(event.item), event, logged)
            if state.draft_of(event.item) is None:
                draft = replace(draft, replaces=_without_text(state, event.item))
            return _with(state, draft)
        case events.DraftWithdrawn(item):
            gone = replace(state.drafts[item], withdrawn_at=logged.time, settled=frozenset())
            return _with(state, gone)
        case events.AmendmentProposed() as event:
            draft = state.drafts[event.item]
            proposed = proposed_amendment(draft, event, logged.actor, logged.time)
            amendments = (*draft.amendments, replace(proposed, from_comment=bool(event.comment)))
            draft = _comment(draft, event.comment, "amendment")
            return _with(state, replace(draft, amendments=amendments))
        case events.CommentsReceived(item, comments):
            draft = replace(state.drafts[item], comments=tuple((key, "open") for key in comments))
            return _with(state, draft)
        case events.CommentAnswered(item, comment, answer):
            return _with(state, _comment(state.drafts[item], comment, answer))
        case events.AmendmentWithdrawn(name):
            return _with(state, _amendment(_holding(state, name), name, fate="withdrawn"))
        case events.AmendmentSetAside(name):
            return _with(state, _amendment(_holding(state, name), name, fate="set_aside"))
        case _:
            return None


def with_vote_result(state: State, motion_id: str) -> State:
    """Records an announced vote's outcome on the draft. A text change is a separate entry."""
    motion = state.motions[motion_id]
    if (question := motion.draft) is None or motion.result is None:
        return state
    draft = state.drafts[motion.item]
    passed = motion.result.passed
    if amendment := draft.amendment(question.amendment):
        draft = _amendment(draft, amendment.id, fate="adopted" if passed else "rejected")
        decided = {amendment.part, *(part.id for part in amendment.removes)}
        draft = replace(draft, settled=draft.settled | decided) if passed else draft
    elif question.part is not None:
        decided = {part.id for part in branch(draft.current.text, question.part)}
        draft = replace(draft, settled=draft.settled | decided)
    elif passed:
        draft = replace(draft, adopted_by=motion_id)
    else:
        draft = replace(draft, rejected=question.version, settled=frozenset())
    return _with(state, draft)


def _with(state: State, draft: Draft) -> State:
    return replace(state, drafts={**state.drafts, draft.item: draft}, minutes_stale=True)


def _without_text(state: State, item: str) -> tuple[str, ...]:
    """Returns the ids of the item's resolution motions that refer to no draft."""
    planned = state.items[item].line.motion
    return tuple(
        motion.id
        for motion in state.motions_on(item)
        if motion.draft is None
        and (motion.kind is DecisionKind.RESOLUTION or motion.text == planned)
    )


def _holding(state: State, amendment: str) -> Draft:
    """Returns the draft that has this amendment. Raises KeyError."""
    return {row.id: draft for draft in state.drafts.values() for row in draft.amendments}[amendment]


def _amendment(draft: Draft, name: str, **change: Any) -> Draft:
    changed = (replace(old, **change) if old.id == name else old for old in draft.amendments)
    return replace(draft, amendments=tuple(changed))


def _comment(draft: Draft, comment: str | None, fate: CommentFate) -> Draft:
    fates = tuple((key, fate if key == comment else old) for key, old in draft.comments)
    return replace(draft, comments=fates)


def _revised(before: Draft | None, event: events.DraftRevised, logged: LoggedEvent) -> Draft:
    old = before.current.text if before else EMPTY
    text = revised_text(old, event)
    was, now = ({(part.id, part.wording) for part in own.parts} for own in (old, text))
    version = DraftVersion(
        number=event.version,
        hash=event.hash,
        text=text,
        touched=frozenset(name for name, _ in was ^ now),
        cause=event.cause,
        by=logged.actor,
        at=logged.time,
        asked_by=event.asked_by,
        reason=event.reason,
        amendment=event.amendment,
    )
    if before is None:
        return Draft(event.item, (version,), circulated=1)
    draft = replace(before, versions=(*before.versions, version), withdrawn_at=None)
    if before.withdrawn or event.cause == "circulated":
        draft = replace(draft, circulated=len(draft.versions))
    if amendment := draft.amendment(event.amendment):
        as_proposed = text.wording(amendment.part) == amendment.proposed.wording(amendment.part)
        fate = "adopted" if event.cause == "voted" else "taken" if as_proposed else "reworded"
        draft = _amendment(draft, amendment.id, fate=fate, taken_in=len(draft.versions))
    return draft


def proposed_amendment(
    draft: Draft, event: events.AmendmentProposed, actor: str, at: datetime
) -> DraftAmendment:
    text = draft.current.text
    old: Part | None = None
    new: Part | None = None
    after: str | None = None
    removes: tuple[Part, ...] = ()
    if event.action == "add":
        part = f"added-{event.id}"
        after = event.part
        proposed = with_addition(text, Part(part, "point", event.text), after, bool(event.inside))
        position = positions(proposed.parts)[part]
        new = proposed.part(part)
    else:
        old = {own.id: own for own in text.parts}[event.part or ""]
        part = old.id
        position = positions(text.parts)[part]
        if event.action == "delete":
            proposed = without_branch(text, part)
            removes = branch(text, part)
        else:
            new = _reworded(old, event)
            proposed = with_part(text, new)
    return DraftAmendment(
        id=event.id,
        person=event.person,
        entered_by=actor,
        at=at,
        version=len(draft.versions),
        action=event.action,
        part=part,
        after=after,
        old=old,
        new=new,
        position=position,
        proposed=proposed,
        removes=removes,
    )


def _reworded(part: Part, event: events.AmendmentProposed) -> Part:
    return with_cell(part, event.cell, event.text) if event.cell else replace(part, text=event.text)
