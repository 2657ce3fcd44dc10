"""Warns the sender of a command about side effects that are easy to overlook.

A command may lose the quorum, change the votes that a decision needs, excuse a member whose
absence request has no answer yet, put telephones on hold, change the attendance of a caller, end
the item of a guest who has not spoken, or open the session before its time without some members.

The warnings compare the states before and after the command's events, so a new command needs no
code here.
"""

from collections.abc import Iterator

from server.base.texts import say
from server.base.times import clock_vi
from server.session.law.context import CommandContext, Events
from server.session.law.guests import is_unheard
from server.session.law.opening import abbreviate_names
from server.session.law.refusal import Unlawful
from server.session.log.attendance import base_now, headcount, needed_now, quorum_now
from server.session.log.events import LoggedEvent
from server.session.log.fold import apply
from server.session.log.stages import CALLED, ENDED, Stage
from server.session.log.state import Attendance, ItemStage, MotionStage, State
from server.session.log.telephone_hold import hold_of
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
    if after.stage in ENDED:
        return
    unanswered_ids = _excused_without_answer(context, after)
    sentences = [
        *_early_opening_warnings(context, after),
        *_unheard_guest_warnings(before, after),
        *_member_warnings(before, after),
    ]
    if unanswered_ids:
        sentences.insert(0, say("session.warning.unanswered", count=len(unanswered_ids)))
    if sentences:
        raise Unlawful("warning", text=join(sentences), unanswered=" ".join(unanswered_ids))


def _early_opening_warnings(context: CommandContext, after: State) -> Iterator[str]:
    if context.state.opened_at is not None or not after.opened_well_ahead:
        return
    missing_names = [
        member.line.name
        for person, member in after.members.items()
        if member.attendee.expected
        and not (member.connected or member.call)
        and person not in (context.actor, *context.facts.excuses)
    ]
    if missing_names:
        time = clock_vi(after.starts_at)
        yield say("session.warning.early", time=time, names=abbreviate_names(missing_names))


def _unheard_guest_warnings(before: State, after: State) -> Iterator[str]:
    if before.current is None or after.current == before.current:
        return
    for key, guest in before.guests.items():
        if is_unheard(before, key) and after.guests[key].stage != "in":
            yield say("session.warning.guest_unheard", name=guest.name)


def _member_warnings(before: State, after: State) -> Iterator[str]:
    if after.members == before.members:
        return
    yield from _telephone_hold_warnings(before, after)
    yield from _overlooked_caller_warnings(before, after)
    yield from _quorum_warnings(before, after)
    yield from _threshold_warnings(before, after)


def _excused_without_answer(context: CommandContext, after: State) -> list[str]:
    return [
        person
        for person, member in after.members.items()
        if person in context.facts.unanswered
        and member.attendance is Attendance.ABSENT_REASON
        and context.state.members[person].attendance is Attendance.EXPECTED
    ]


def _telephone_hold_warnings(before: State, after: State) -> Iterator[str]:
    callers_in_room = {person for person, call in before.calls.items() if call.in_room}
    if held_names := [
        after.name(p) for p, call in after.calls.items() if call.held and p in callers_in_room
    ]:
        count = quorum_now(after)
        figures = {"present": count.present, "base": count.base, "needed": needed_now(after)}
        yield say("session.warning.telephones", names=", ".join(held_names))
        if not any(_quorum_warnings(before, after)):
            yield say("session.warning.present", **figures)
        is_at_barred_item = after.current is not None and hold_of(after) == "matter"
        if is_at_barred_item and not headcount(after, after.time).quorate:
            # Before law 5, beginning the item was enough.
            key = "minutes_if_recorded" if after.convened.under_law(5) else "minutes"
            yield say(f"session.warning.{key}")


def _overlooked_caller_warnings(before: State, after: State) -> Iterator[str]:
    for person in before.calls:
        old_member = before.members[person]
        new_member = after.members[person]
        if new_member.attendance is old_member.attendance:
            continue
        if new_member.attendance in (Attendance.ABSENT, Attendance.ABSENT_REASON):
            yield say("session.warning.caller_absent", name=new_member.line.name)
        elif new_member.present and new_member.call is None:
            yield say("session.warning.caller_in_room", name=new_member.line.name)


def _quorum_warnings(before: State, after: State) -> Iterator[str]:
    old_quorum = quorum_now(before)
    new_quorum = quorum_now(after)
    limits = (
        (old_quorum.needed_half, new_quorum.needed_half),
        (needed_now(before), needed_now(after)),
    )
    missed_limits = [
        new_limit
        for old_limit, new_limit in limits
        if old_quorum.present >= old_limit and new_quorum.present < new_limit
    ]
    if missed_limits and before.stage in CALLED:
        yield say(
            "session.warning.quorum",
            present=new_quorum.present,
            base=new_quorum.base,
            needed=max(missed_limits),
        )


def _threshold_warnings(before: State, after: State) -> Iterator[str]:
    reported_changes = set()
    for subject, rule in _votes_ahead(after):
        old_size = base_now(before, rule.base).size
        new_size = base_now(after, rule.base).size
        old_needed = rule.threshold.needed(old_size)
        new_needed = rule.threshold.needed(new_size)
        # The roll call is expected to raise thresholds: exempt members count once they come.
        if (
            old_needed == new_needed
            or (new_needed > old_needed and before.stage is Stage.ROLL_CALL)
            or (old_needed, new_needed) in reported_changes
        ):
            continue
        reported_changes.add((old_needed, new_needed))
        figures = {"old": f"{old_needed}/{old_size}", "new": f"{new_needed}/{new_size}"}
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
