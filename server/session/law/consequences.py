"""Warns before any command that loses the quorum, changes a threshold, excuses unasked,
puts telephones on hold, or overlooks a caller.

The warnings compare the states before and after the command's events, so a new command needs no
code here.
"""

from collections.abc import Iterator

from server.base.texts import say
from server.session.law.context import CommandContext, Events
from server.session.law.refusal import Unlawful
from server.session.log.attendance import base_now, needed_now, quorum_now
from server.session.log.events import LoggedEvent
from server.session.log.fold import apply
from server.session.log.stages import CALLED, ENDED, Stage
from server.session.log.state import Attendance, ItemStage, MotionStage, State
from voting.decision import DecisionKind, DecisionRule, decision_rule
from voting.translatable import join


def require_no_warning(context: CommandContext, events: Events) -> None:
    """Raises Unlawful with the sentences that the sender should read before these events."""
    before = after = context.state
    for event in events:
        after = apply(
            after,
            LoggedEvent(
                seq=after.seq + 1,
                time=context.now,
                actor=context.actor,
                event=event,
                command=None,
                hash="",
            ),
        )
    if after.stage in ENDED or after.members == before.members:
        return
    unanswered = _excused_without_answer(context, after)
    sentences = [*_quorum_lost(before, after), *_thresholds_changed(before, after)]
    sentences[:0] = [*_telephones_held(before, after), *_callers_overlooked(before, after)]
    if unanswered:
        sentences.insert(0, say("session.warning.unanswered", count=len(unanswered)))
    if sentences:
        raise Unlawful("warning", text=join(sentences), unanswered=" ".join(unanswered))


def _excused_without_answer(context: CommandContext, after: State) -> list[str]:
    return [
        person
        for person, member in after.members.items()
        if person in context.facts.unanswered
        and member.attendance is Attendance.ABSENT_REASON
        and context.state.members[person].attendance is Attendance.EXPECTED
    ]


def _telephones_held(before: State, after: State) -> Iterator[str]:
    heard = {person for person, call in before.calls.items() if call.in_room}
    if held := [after.name(p) for p, call in after.calls.items() if call.held and p in heard]:
        count = quorum_now(after)
        figures = {"present": count.present, "base": count.base, "needed": needed_now(after)}
        yield say("session.warning.telephones", names=", ".join(held))
        if not any(_quorum_lost(before, after)):
            yield say("session.warning.present", **figures)


def _callers_overlooked(before: State, after: State) -> Iterator[str]:
    for person in before.calls:
        was = before.members[person]
        now = after.members[person]
        if now.attendance is was.attendance:
            continue
        if now.attendance in (Attendance.ABSENT, Attendance.ABSENT_REASON):
            yield say("session.warning.caller_absent", name=now.line.name)
        elif now.present and now.call is None:
            yield say("session.warning.caller_in_room", name=now.line.name)


def _quorum_lost(before: State, after: State) -> Iterator[str]:
    was = quorum_now(before)
    now = quorum_now(after)
    limits = ((was.needed_half, now.needed_half), (needed_now(before), needed_now(after)))
    missed = [new for old, new in limits if was.present >= old and now.present < new]
    if missed and before.stage in CALLED:
        yield say("session.warning.quorum", present=now.present, base=now.base, needed=max(missed))


def _thresholds_changed(before: State, after: State) -> Iterator[str]:
    said = set()
    for subject, rule in _votes_ahead(after):
        sizes = [base_now(state, rule.base).size for state in (before, after)]
        old, new = map(rule.threshold.needed, sizes)
        # The roll call is expected to raise thresholds: exempt members count once they come.
        if old == new or (new > old and before.stage is Stage.ROLL_CALL) or (old, new) in said:
            continue
        said.add((old, new))
        figures = {"old": f"{old}/{sizes[0]}", "new": f"{new}/{sizes[1]}"}
        yield say("session.warning.threshold", subject=subject, **figures)


def _votes_ahead(state: State) -> Iterator[tuple[str, DecisionRule]]:
    """Yields the name and rule of each kind of vote that may yet be opened."""
    yield say("session.warning.any_vote"), decision_rule(DecisionKind.ORDINARY, state.rules)
    for item_id, item in state.items.items():
        if item.stage is ItemStage.DONE:
            continue
        subject = say("session.warning.item", number=item.label)
        yield subject, decision_rule(DecisionKind(item.line.decision), state.rules)
        for motion in state.motions_on(item_id):
            if motion.stage in (MotionStage.PROPOSED, MotionStage.VOID):
                yield subject, motion.rule
