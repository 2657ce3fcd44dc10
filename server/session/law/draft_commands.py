"""The commands about draft resolutions, and their reconstruction for the replay of a log."""

from collections.abc import Callable, Sequence
from dataclasses import asdict
from datetime import datetime
from typing import Any

from server.base.times import from_text
from server.session.law import draft_amendments as amendments
from server.session.law import draft_requests, draft_votes, drafts
from server.session.law.context import (
    CommandContext,
    Events,
    Law,
    Lookup,
    Needs,
    RequiredRole,
    Undo,
    law_table,
)
from server.session.law.drafts import circulate
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, ItemCommand
from server.session.log import events as log_events
from server.session.log.drafts import revised_text
from server.session.log.resolution import EMPTY, ResolutionText
from server.session.log.stages import Stage
from server.session.log.state import State
from server.verify.catalogue import phrase

_ITEMS = frozenset({Stage.ITEMS})
_EDITING = _ITEMS | {Stage.OPEN, Stage.ROLL_CALL, Stage.AGENDA, Stage.RECESS}
_CHAIR = RequiredRole.CHAIR
_BOTH = RequiredRole.CHAIR_OR_SECRETARY
_ANY = RequiredRole.PARTICIPANT


def _put[Request: Command](
    carries: type[Request], decide: Callable[[CommandContext[Request]], Events]
) -> Law[Request]:
    return Law(
        _CHAIR,
        _ITEMS,
        carries,
        decide,
        useful=draft_votes.has_draft_to_put,
        asks=frozenset({Lookup.RECORDING, Lookup.COMMENTS}),
        needs=Needs.VOTERS,
        undo="void-vote",
    )


DRAFT_LAWS = law_table(
    {
        "edit-draft": Law(
            _BOTH,
            _EDITING,
            draft_requests.EditDraft,
            drafts.edit_draft,
            useful=drafts.has_draftable_item,
            most_bytes=draft_requests.MAX_BODY_BYTES,
            undo="edit-draft",
        ),
        "withdraw-draft": Law(
            _CHAIR,
            _EDITING,
            ItemCommand,
            drafts.withdraw_draft,
            useful=drafts.has_changeable_draft,
            makes=log_events.DraftWithdrawn,
            undo="edit-draft",
        ),
        "restore-part": Law(
            _BOTH,
            _EDITING,
            draft_requests.RestorePart,
            amendments.restore_part,
            useful=drafts.has_changeable_draft,
            undo="edit-draft",
        ),
        "propose-amendment": Law(
            _ANY,
            _ITEMS,
            draft_requests.ProposeAmendment,
            amendments.propose_amendment,
            useful=amendments.may_amend,
            asks=frozenset({Lookup.COMMENTS}),
            makes=log_events.AmendmentProposed,
            undo=Undo.PERSONAL,
        ),
        "withdraw-amendment": Law(
            _ANY,
            _ITEMS,
            draft_requests.AmendmentCommand,
            amendments.withdraw_amendment,
            useful=amendments.has_own_open_amendment,
            makes=log_events.AmendmentWithdrawn,
            undo=Undo.PERSONAL,
        ),
        "take-amendment": Law(
            _BOTH,
            _EDITING,
            draft_requests.AmendmentCommand,
            amendments.take_amendment,
            useful=amendments.has_amendment_to_handle,
            undo="restore-part",
        ),
        "set-aside-amendment": Law(
            _BOTH,
            _EDITING,
            draft_requests.AmendmentCommand,
            amendments.set_aside_amendment,
            useful=amendments.has_amendment_to_handle,
            undo="edit-draft",
        ),
        "answer-comment": Law(
            _BOTH,
            _ITEMS,
            draft_requests.AnswerComment,
            amendments.answer_comment,
            useful=amendments.has_comment_to_handle,
            makes=log_events.CommentAnswered,
            undo="answer-comment",
        ),
        "put-amendment": _put(draft_requests.PutAmendment, draft_votes.put_amendment),
        "put-point": _put(draft_requests.PutPoint, draft_votes.put_point),
        "put-draft": _put(draft_requests.PutDraft, draft_votes.put_draft),
    }
)


def about_drafts(
    state: State, _actor: str, now: datetime, events: Sequence[log_events.Event]
) -> tuple[str, dict[str, Any]] | None:
    """Returns the draft command and arguments that produced these events, or None."""
    match events[0]:
        case log_events.AmendmentSetAside(amendment):
            return "set-aside-amendment", {"amendment": amendment}
        case log_events.DraftRevised(cause="amended", amendment=amendment):
            return "take-amendment", {"amendment": amendment}
        case log_events.DraftRevised(cause="restored") as event:
            seen = {"item": event.item, "version": event.version - 1}
            return "restore-part", {**seen, "part": event.part}
        case log_events.DraftRevised() as event:
            seen = {"item": event.item, "version": event.version - 1}
            if state.draft_of(event.item) is None:
                seen["version"] = 0
            why = {"asked_by": event.asked_by, "reason": event.reason, "amendment": event.amendment}
            return "edit-draft", {**seen, **why, "text": asdict(_text(state, event))}
        case log_events.MotionProposed(draft=log_events.DraftQuestion() as question) as event if (
            not _secret(events[-1])
        ):
            return _put_command(event.item, question, events[-1], now)
        case _:
            return None


def _secret(last: log_events.Event) -> bool:
    """Whether the event starts a secret vote, which for a draft only `repeat-vote` does."""
    return (
        isinstance(last, log_events.BoxRequested | log_events.VoteOpened) and last.slip is not None
    )


def _put_command(
    item: str, question: log_events.DraftQuestion, last: log_events.Event, now: datetime
) -> tuple[str, dict[str, Any]]:
    opening: dict[str, Any] = {"open": False}
    if isinstance(last, log_events.VoteOpened):
        opening = {
            "seconds": round((from_text(last.closes_at) - now).total_seconds()),
            "why_ordinary": last.why_ordinary or None,
            "why_unheard": last.why_unheard or None,
        }
    if question.amendment is not None:
        return "put-amendment", {**opening, "amendment": question.amendment}
    seen = {**opening, "item": item, "version": question.version}
    return ("put-draft", seen) if question.whole else ("put-point", {**seen, "part": question.part})


def unlawful_circulation(state: State, entry: log_events.LoggedEvent) -> str:
    """Returns why a draft's logged publication or withdrawal breaks the rules, or ""."""
    event = entry.event
    by_command = entry.command is not None and entry.actor in state.members
    if by_command or not isinstance(event, log_events.DraftRevised | log_events.DraftWithdrawn):
        return ""
    if entry.actor not in (*state.members, log_events.CONVENER):
        return phrase("law_replay.no_command")
    text = _text(state, event) if isinstance(event, log_events.DraftRevised) else None
    try:
        expected = circulate(state, entry.actor, event.item, text)
    except Unlawful as refused:
        return refused.reason
    return "" if expected == [event] else phrase("law_replay.differs")


def _text(state: State, event: log_events.DraftRevised) -> ResolutionText:
    draft = state.drafts.get(event.item)
    return revised_text(draft.current.text if draft else EMPTY, event)
