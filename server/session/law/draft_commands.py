"""The commands about draft resolutions, and their reconstruction for the replay of a log."""

from collections.abc import Callable

from server.session.law import draft_amendments as amendments
from server.session.law import draft_requests, draft_votes, drafts
from server.session.law.case import CommandContext, Events, Law, Laws, Lookup, RequiredRole
from server.session.law.requests import ItemCommand
from server.session.log import events as e
from server.session.log.stages import Stage

_ITEMS = frozenset({Stage.ITEMS})
_EDITING = _ITEMS | {Stage.OPEN, Stage.ROLL_CALL, Stage.AGENDA, Stage.RECESS}
_CHAIR, _BOTH, _ANY = RequiredRole.CHAIR, RequiredRole.CHAIR_OR_SECRETARY, RequiredRole.PARTICIPANT


def _put(carries: type[draft_requests.Put], decide: Callable[[CommandContext], Events]) -> Law:
    recording = frozenset({Lookup.RECORDING})
    return Law(_CHAIR, _ITEMS, carries, decide, useful=draft_votes.draft_to_put, asks=recording)


DRAFT_LAWS: Laws = {
    "edit-draft": Law(
        _BOTH,
        _EDITING,
        draft_requests.EditDraft,
        drafts.edit_draft,
        useful=drafts.any_draftable,
        most_bytes=draft_requests.MAX_BODY_BYTES,
    ),
    "withdraw-draft": Law(
        _CHAIR,
        _EDITING,
        ItemCommand,
        drafts.withdraw_draft,
        useful=drafts.any_changeable,
        makes=e.DraftWithdrawn,
    ),
    "restore-part": Law(
        _BOTH,
        _EDITING,
        draft_requests.RestorePart,
        amendments.restore_part,
        useful=drafts.any_changeable,
    ),
    "propose-amendment": Law(
        _ANY,
        _ITEMS,
        draft_requests.ProposeAmendment,
        amendments.propose_amendment,
        useful=amendments.may_amend,
        makes=e.AmendmentProposed,
    ),
    "withdraw-amendment": Law(
        _ANY,
        _ITEMS,
        draft_requests.AmendmentCommand,
        amendments.withdraw_amendment,
        useful=amendments.any_of_mine,
        makes=e.AmendmentWithdrawn,
    ),
    "take-amendment": Law(
        _BOTH,
        _EDITING,
        draft_requests.AmendmentCommand,
        amendments.take_amendment,
        useful=amendments.any_amendment,
    ),
    "set-aside-amendment": Law(
        _BOTH,
        _EDITING,
        draft_requests.AmendmentCommand,
        amendments.set_aside_amendment,
        useful=amendments.any_amendment,
    ),
    "put-amendment": _put(draft_requests.PutAmendment, draft_votes.put_amendment),
    "put-point": _put(draft_requests.PutPoint, draft_votes.put_point),
    "put-draft": _put(draft_requests.PutDraft, draft_votes.put_draft),
}
