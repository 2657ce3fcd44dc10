"""Queries on what a session's votes have decided, and the method of the next vote."""

from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from server.session.log.attendance import base_now, present
from server.session.log.box_state import BoxStage
from server.session.log.resolution import ResolutionText
from server.session.log.stages import ENDED
from server.session.log.state import ItemStage, Motion, MotionStage, Place, State
from voting.decision import DecisionKind
from voting.matter import ELECTIONS, OFFICES, PROCEDURE, Matter, Purpose
from voting.methods import EncryptedBallot, Method, OpenBallot, PaperBallot
from voting.paper import CLASSES, PaperResult, Verdict


def in_room(state: State) -> list[str]:
    return [p for p, m in state.members.items() if m.present and m.place is Place.IN_ROOM]


def with_device(state: State) -> set[str]:
    """Returns the present members who are connected and have a valid device key."""
    return {
        person
        for person, m in state.members.items()
        if m.present and m.connected and any(key.revoked_at is None for key in m.certificates)
    }


def method_of(state: State, motion: Motion) -> Method[Any]:
    if motion.slip is None:
        return OpenBallot()
    return (EncryptedBallot if motion.box else PaperBallot)(motion.slip, state.rules)


def box_is_live(state: State, motion: Motion) -> bool:
    """Whether the motion has an encrypted ballot box whose key may still be needed."""
    if motion.box is None or motion.box.stage is BoxStage.COUNTED or state.stage in ENDED:
        return False
    waits = motion.stage is MotionStage.PROPOSED and not motion.repeated_by
    return motion.pending or (waits and state.items[motion.item].stage is not ItemStage.DONE)


def live_boxes(state: State) -> list[Motion]:
    """Returns the motions whose ballot box keys must be kept; all others are to be erased."""
    return [motion for motion in state.motions.values() if box_is_live(state, motion)]


def motion_of_box(state: State, box: str) -> Motion | None:
    """Returns the motion of a ballot box; None if the box is unknown or was replaced."""
    return next((m for m in state.motions.values() if m.box and m.box.id == box), None)


def voters_now(state: State, motion: Motion) -> list[str]:
    """Returns the members who could vote on the motion now."""
    opened = motion.base if motion.pending else None
    base = opened or base_now(state, motion.rule.base)
    return method_of(state, motion).voters(base, set(present(state)), set(in_room(state)))


def paper_result(state: State, motion: Motion) -> PaperResult | None:
    """Returns a secret vote's result from its tally sheet, or None until there is one."""
    if motion.slip is None or motion.base is None or motion.counting.sheet is None:
        return None
    method = (EncryptedBallot if motion.box else PaperBallot)(motion.slip, state.rules)
    return method.count(motion.base, motion.rule.threshold, motion.counting.sheet)


def standing_matters(state: State, *purposes: Purpose) -> Iterator[tuple[Motion, Matter]]:
    """Yields the motions with these purposes in the order proposed, skipping replaced ones."""
    for motion in state.motions.values():
        if motion.matter and motion.matter.purpose in purposes and not motion.repeated_by:
            yield motion, motion.matter


def board_of(state: State, before: int = 0) -> tuple[str, ...]:
    """Returns the vote counters elected most recently, or last before log entry `before`."""
    boards = [
        (motion.opened_seq, matter.names)
        for motion, matter in standing_matters(state, Purpose.BOARD)
        if motion.result and motion.result.passed and not 0 < before < motion.opened_seq
    ]
    return max(boards)[1] if boards else ()


def elected(state: State, *purposes: Purpose) -> list[str]:
    """Returns the members elected to these offices, over all rounds."""
    return [p for result in _results(state, *purposes) for p in result.those(Verdict.ELECTED)]


def classified_members(state: State) -> set[str]:
    return {p for result in _results(state, Purpose.CLASSIFY) for p in result.those(*CLASSES)}


def _results(state: State, *purposes: Purpose) -> list[PaperResult]:
    results = (motion.result for motion, _ in standing_matters(state, *purposes))
    return [result for result in results if isinstance(result, PaperResult)]


def pending_election_round(state: State, item: str) -> Motion | None:
    """Returns an election's further round that was agreed under this item and not yet held."""
    rounds = (motion for motion, matter in standing_matters(state, *ELECTIONS) if matter.of)
    return next(
        (motion for motion in rounds if motion.item == item and motion.result is None), None
    )


def is_overtaken_by_draft(state: State, motion: Motion) -> bool:
    """Whether an undecided motion is obsolete because the draft changed or replaced it."""
    if motion.stage not in (MotionStage.PROPOSED, MotionStage.VOID):
        return False
    if motion.draft is not None:
        return not state.drafts[motion.item].may_be_asked(motion.draft)
    draft = state.draft_of(motion.item)
    return draft is not None and motion.id in draft.replaces


def is_item_decided(state: State, item: str) -> bool:
    """Whether an agenda item has an announced vote on its substance, not just on procedure."""
    return any(is_substantive(state, motion) for motion in state.motions_on(item))


def is_substantive(state: State, motion: Motion) -> bool:
    """Whether a motion has an announced result, and is neither procedure nor an amendment."""
    item = state.items.get(motion.item)
    of_offices = item is not None and item.line.decision == DecisionKind.ELECT_PRESIDIUM
    serving = PROCEDURE if of_offices else (*PROCEDURE, *OFFICES)
    return (
        motion.stage is MotionStage.ANNOUNCED
        and not (motion.matter and motion.matter.purpose in serving)
        and (motion.draft is None or motion.draft.whole)
    )


@dataclass(frozen=True, slots=True)
class AdoptedText:
    """The version of a draft resolution that passed. Task assignees are given by pseudonym."""

    item: str
    item_number: int
    motion: str
    version: int
    hash: str
    text: ResolutionText


def adopted_texts(state: State) -> list[AdoptedText]:
    """Returns the resolution texts that the session adopted, in agenda order."""
    adopted = []
    for item_id, item in state.items.items():
        draft = state.drafts.get(item_id)
        if draft and draft.adopted_by and (voted := state.motions[draft.adopted_by].draft):
            version = (voted.version, voted.hash, draft.text_of(voted.version))
            adopted.append(AdoptedText(item_id, item.line.number, draft.adopted_by, *version))
    return adopted
