"""Replays a log's commands to find entries that break the rules of procedure.

Whoever tampers with a cell's server can write entries that the law refuses, and others
will still countersign them. Inputs from outside the log (the second factor on a device,
the recorder's last statement, the meeting room's code) are assumed valid here: the
log's own checks cover them.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import datetime
from functools import lru_cache
from itertools import groupby, islice
from typing import Any

from pydantic import ValidationError

from server.base.texts import in_wording
from server.base.times import VIETNAM, from_text
from server.session.law import box_entries, guests, sheets, telephone
from server.session.law.box_follow_up import follow_up_events
from server.session.law.carried_amendments import carried_amendments
from server.session.law.closing import uncounted_at_close
from server.session.law.commands import LAWS, decide
from server.session.law.context import CommandContext, Events, ExternalFacts, RecorderFacts
from server.session.law.convened import amend_summons, require_convenable, require_fit_month
from server.session.law.draft_commands import about_drafts, unlawful_circulation
from server.session.law.draft_comments import logged_comments
from server.session.law.item_texts import unlawful_preparation
from server.session.law.refusal import Unlawful
from server.session.law.requests import Command, minimum_lengths
from server.session.law.secrets import secret_item_of
from server.session.log import events as log_events
from server.session.log.decided import board_of
from server.session.log.events import Event, LoggedEvent
from server.session.log.fold import apply, initial_state
from server.session.log.received import parse_log_entries
from server.session.log.state import State
from server.session.minutes.earlier.law0 import first_version_minutes
from server.session.minutes.minutes import text_hash
from server.verify.catalogue import phrase
from server.verify.findings import Finding, finding
from server.verify.malformed import DATA_ERRORS, Malformed
from voting.eligibility import MemberCircumstance, eligibility

MAX_NAMED = 5
_ROOM_FOR_ANYTHING = 1 << 50  # bytes
# Events that come from their own routes instead of commands. The verifier checks them.
_NO_COMMAND = (
    log_events.DeviceCertified,
    log_events.Rescheduled,
    log_events.SummonsAmended,
    log_events.DocumentAdded,
    log_events.DocumentWithdrawn,
    log_events.DraftRevised,
    log_events.DraftWithdrawn,
    log_events.TextPrepared,
    log_events.Abandoned,
)


@dataclass(frozen=True, slots=True)
class Breach:
    """A log entry that breaks the session's rules of procedure, with the reason."""

    seq: int
    type: str
    why: str


@lru_cache(maxsize=4)  # an officer's file check repeats the request many times
def replay_findings(log: bytes) -> tuple[Finding, ...]:
    """Replays a JSONL log and reports rule violations; none if its content was erased."""
    return tuple(_findings(log))


def _findings(log: bytes) -> Iterator[Finding]:
    try:
        entries = parse_log_entries(log)
        if not all(entry.body for entry in entries):
            return
        logged_events = [entry.logged() for entry in entries]
        first_event = logged_events[0].event
        is_conclusive = isinstance(first_event, log_events.Convened) and _is_conclusive(first_event)
        key = "law_replay.breach" if is_conclusive else "law_replay.other_version"
        is_lawful = True
        for breach in islice(find_breaches(entries[0].session, logged_events), MAX_NAMED):
            is_lawful = False
            yield finding(key, breach.seq, line=breach.seq, type=breach.type, why=breach.why)
    except DATA_ERRORS:
        yield finding("law_replay.unreadable")
        return
    if is_lawful:
        yield finding("law_replay.lawful")


def _is_conclusive(convened: log_events.Convened) -> bool:
    """Whether this release can replay the log's procedure (from version 1) and wording exactly."""
    return 1 <= convened.law <= log_events.LAW and convened.wording <= log_events.WORDING


def find_breaches(session: str, log: Sequence[LoggedEvent]) -> Iterator[Breach]:
    """Replays a session's log and yields the entries that break the rules of procedure."""
    state = initial_state(session, log[0])
    if reason := _refusal(require_convenable, state.convened, log[0].time) or _eligibility_mismatch(
        state
    ):
        yield Breach(log[0].seq, log[0].event.TYPE, reason)
    for _, entries in groupby(log[1:], lambda entry: (entry.actor, entry.command or entry.seq)):
        command_entries = tuple(entries)
        if reason := _breach_reason(state, command_entries):
            yield Breach(command_entries[-1].seq, command_entries[-1].event.TYPE, reason)
        for entry in command_entries:
            if isinstance(entry.event, log_events.SummonsAmended) and (
                reason := _refusal(amend_summons, state, entry.actor, entry.event)
            ):
                yield Breach(entry.seq, entry.event.TYPE, reason)
            if reason := unlawful_circulation(state, entry) or unlawful_preparation(state, entry):
                yield Breach(entry.seq, entry.event.TYPE, reason)
            state = apply(state, entry)
            if isinstance(entry.event, log_events.Rescheduled) and (
                reason := _eligibility_mismatch(state)
                or _refusal(require_fit_month, state.convened.month, state.starts_at)
            ):
                yield Breach(entry.seq, entry.event.TYPE, reason)


def _refusal[**P](check: Callable[P, object], *args: P.args, **kwargs: P.kwargs) -> str:
    """Returns why the law's check refuses these arguments, or "" if they are lawful."""
    try:
        check(*args, **kwargs)
    except Unlawful as refusal:
        return refusal.reason
    return ""


def _eligibility_mismatch(state: State) -> str:
    """Returns a message if the logged figures that justify meeting online contradict the roster.

    Only the base and threshold are checked; who cannot meet in one place is the cell's claim.
    """
    logged_eligibility = state.eligibility
    people = [MemberCircumstance(member.standing) for member in state.members.values()]
    day = state.starts_at.astimezone(VIETNAM).date()
    recount = eligibility(people, state.rules, day).arithmetic
    figures_agree = (logged_eligibility.denominator, logged_eligibility.needed) == (
        recount.base,
        recount.needed,
    )
    # The convening's figures are held against a session only from law 1 on.
    if figures_agree or not state.convened.under_law(1):
        return ""
    params = {"needed": recount.needed, "base": recount.base}
    return phrase("law_replay.miscounted", **params, said=logged_eligibility.needed)


def _breach_reason(state: State, entries: Sequence[LoggedEvent]) -> str:
    """Returns why the entries of one command break the rules, or "" if they are lawful."""
    first_entry = entries[0]
    events = [entry.event for entry in entries]
    try:
        telephone.require_lawful_entry(state, first_entry)
        for events_due in (box_events_due, guests.events_due):
            if (due_events := events_due(state, first_entry)) is not None:
                return "" if due_events == events else phrase("law_replay.differs")
    except Unlawful as refusal:
        return refusal.reason
    if first_entry.actor not in state.members:
        # Other entries of the system, the recorder or the committee are not replayed.
        return phrase("law_replay.differs") if _misstates_length(state, entries[-1]) else ""
    if first_entry.command is None:
        carried = carried_amendments(state)
        is_allowed = all(isinstance(event, _NO_COMMAND) or event in carried for event in events)
        is_allowed = is_allowed and (
            state.opened_at is None or not isinstance(events[-1], log_events.Abandoned)
        )
        return "" if is_allowed else phrase("law_replay.no_command")
    return _replay_command(state, first_entry, events)


def _misstates_length(state: State, entry: LoggedEvent) -> bool:
    """Whether the entry is a close with other minutes without a quorum than the record has."""
    closed = entry.event
    if not isinstance(closed, log_events.Closed) or state.opened_at is None:
        return False
    due_minutes = uncounted_at_close(state, entry.time, closed.leaderless_since)
    return closed.minutes_without_quorum != due_minutes


def _replay_command(state: State, first_entry: LoggedEvent, events: list[Event]) -> str:
    """Runs the command behind the events again. Returns why they are unlawful, or "" if lawful."""
    try:
        name, values = _reconstruct_command(state, first_entry.actor, first_entry.time, events)
        body = _request_body(state, name, values)
        context = CommandContext(
            state=state,
            body=body,
            actor=first_entry.actor,
            now=first_entry.time,
            facts=_facts(first_entry.time, events),
        )
        expected_events = decide(name, context)
        for version in state.convened.accepted_wordings[1:]:
            if name == "read-minutes" and expected_events != events:
                with in_wording(version):
                    expected_events = decide(name, context)
    except Unlawful as refusal:
        return refusal.reason
    except ValidationError, Malformed:
        return phrase("law_replay.malformed")
    # A session of law 0 began on release 0.1.0, which wrote the minutes in wording 0.
    if not state.convened.under_law(1) and name == "read-minutes" and expected_events != events:
        text = first_version_minutes(state)  # unless the server was upgraded before the reading
        expected_events = [log_events.MinutesRead(text, text_hash(text))]
    if list(map(_comparable, expected_events)) != list(map(_comparable, events)):
        return phrase("law_replay.differs")
    return ""


def _request_body(state: State, name: str, values: dict[str, Any]) -> Command:
    """Validates a reconstructed command's arguments. Raises ValidationError."""
    request_type: type[Command] = LAWS[name].carries
    if not state.convened.under_law(4):
        # Before law 4, spaces counted towards the minimum length of a text.
        for field, minimum_length in minimum_lengths(request_type).items():
            if isinstance(values.get(field), str):
                values[field] = values[field].ljust(minimum_length)
    return request_type.model_validate({"command_id": "00000000", **values})


def _facts(now: datetime, events: Sequence[Event]) -> ExternalFacts:
    """Returns the inputs from outside the log, assumed to be such that the events are allowed."""
    excuses = {
        mark.person: mark.reason
        for mark in events
        if isinstance(mark, log_events.MarkedAbsent) and mark.reason
    }
    recorder = RecorderFacts(now, "recording", (), _ROOM_FOR_ANYTHING)
    facts = ExternalFacts(factor_at=now, code_good=True, recorder=recorder, excuses=excuses)
    facts = replace(facts, comments=logged_comments(events))
    if isinstance(last := events[-1], log_events.CheckedIn):
        return replace(facts, sso=last.sso, passkey_alone=last.passkey_alone)
    if isinstance(last, log_events.TextPresented):
        return replace(facts, texts={last.item: last.parts})
    return facts


def _comparable(event: Event) -> Event:
    """Returns the event without the recorder's live figures, which a replay cannot reproduce."""
    if isinstance(event, log_events.Opened):
        return replace(event, tracks=0, confirmed_at="")
    return event


_BY_EVENT = {law.makes: name for name, law in LAWS.items() if law.makes}

ReplayedCommand = tuple[str, dict[str, Any]]


def _reconstruct_command(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand:
    """Reconstructs the name and arguments of the command that produced these events."""
    last_event = events[-1]
    # Any events after an announcement are its consequences.
    if isinstance(events[0], log_events.VoteAnnounced | log_events.CountAnnounced):
        return "announce", {"motion": events[0].motion}
    if isinstance(last_event, log_events.Closed) and last_event.leaderless_since:
        return "end-leaderless", {"reason": "not logged"}
    if sheet := sheets.command_behind(events):
        return sheet
    if isinstance(events[0], log_events.ItemStarted) and isinstance(
        last_event, log_events.PaperShown
    ):
        return "start-item", {"item": events[0].item}
    for event in events:
        if isinstance(event, log_events.ItemReopened):
            return "reopen-item", {"item": event.item}
    if name := _BY_EVENT.get(type(last_event)):
        fields = LAWS[name].carries.model_fields
        return name, {key: getattr(last_event, key) for key in fields if hasattr(last_event, key)}
    for reconstruct in (
        about_drafts,
        _about_people,
        _about_items,
        _about_votes,
        _about_boxes,
        _about_the_course,
    ):
        if command := reconstruct(state, actor, now, events):
            return command
    raise Malformed(f"no command writes {last_event.TYPE}")


def _about_people(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand | None:
    if isinstance(first := events[0], log_events.CallVouched):
        return "vouch", {"person": first.person, "call": first.call}
    match events[-1]:
        case log_events.CheckedIn(_, place, "device", statement, signature):
            is_in_room = place == "in_room"
            return "check-in", {
                "statement": statement,
                "signature": signature,
                "in_room": is_in_room,
            }
        case log_events.CheckedIn(_, _, "code"):
            return "check-in-by-code", {"code": "000000"}
        case log_events.CheckedIn(person, _, "secretary", all_along=all_along):
            return "mark-in-room", {"person": person, "all_along": all_along}
        case log_events.CheckedIn(person) | log_events.Vouched(person):
            return "vouch", {"person": person}
        case log_events.CheckInStruck(person):
            return "strike-check-in", {"person": person}
        case log_events.MarkedAbsent(person) if isinstance(events[0], log_events.CheckInStruck):
            return "strike-check-in", {"person": person}
        case log_events.MarkedAbsent(person, with_reason, reason):
            return "mark-absent", {"person": person, "with_reason": with_reason, "reason": reason}
        case log_events.Left(person, "") if person == actor:
            return "leave", {}
        case log_events.Left(person, reason):
            body = {"person": person, "with_reason": bool(reason), "reason": reason}
            return "mark-absent", body
        case _:
            return None


def _about_items(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand | None:
    match events[-1]:
        case log_events.ItemStarted(item):
            return "start-item", {"item": item}
        case log_events.MotionProposed(_, item) if isinstance(events[0], log_events.ItemStarted):
            return "start-item", {"item": item}
        case log_events.FloorEnded():
            return ("end-floor" if actor == state.chair else "leave-floor"), {}
        case log_events.NoteAdded(_, item, person, text, "reserved") if person == actor and (
            actor not in (state.chair, state.secretary) or secret_item_of(state, item)
        ):
            return "reserve-opinion", {"text": text, "item": item}
        case log_events.NoteAdded(_, item, person, text, kind):
            return "note", {"item": item, "person": person, "text": text, "kind": kind}
        case _:
            return None


def _about_votes(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand | None:
    match events[-1]:
        case log_events.MotionProposed(item=item, matter=matter) if matter:
            fields = {key: value for key, value in asdict(matter).items() if key != "runoff"}
            return "propose-matter", {"item": item, **fields}
        case log_events.MotionProposed(_, item, text, _, decision, why_ordinary=why_ordinary):
            motion_fields = {
                "item": item,
                "text": text,
                "decision": decision,
                "why_ordinary": why_ordinary or None,
            }
            return "propose-motion", motion_fields
        case log_events.CountEntered(motion, sheet):
            return "enter-count", {"motion": motion, "sheet": asdict(sheet)}
        case log_events.VoteOpened() as opening:
            vote_fields = {
                "seconds": round((from_text(opening.closes_at) - now).total_seconds()),
                "why_ordinary": opening.why_ordinary or None,
                "why_unheard": opening.why_unheard or None,
                "on_devices": opening.box is not None,
                "despite_without_device": True,
            }
            first = events[0]
            if isinstance(first, log_events.MotionProposed):
                return "repeat-vote", {"motion": first.repeats, **vote_fields}
            return "open-vote", {"motion": opening.motion, **vote_fields}
        case log_events.VoteExtended(motion, closes_at):
            old_deadline = state.motions[motion].closes_at or now
            seconds = round((from_text(closes_at) - max(now, old_deadline)).total_seconds())
            return "extend-vote", {"motion": motion, "seconds": seconds}
        case log_events.VoteClosed(motion) | log_events.BoxClosed(motion):
            return "close-vote", {"motion": motion, "despite_disconnected": True}
        case _:
            return None


def _about_boxes(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand | None:
    match events:
        case [
            log_events.MotionProposed(repeats=void),
            log_events.BoxRequested(opens=log_events.OpeningOrder() as order),
        ]:
            device_options = {"on_devices": True, "despite_without_device": True}
            return "repeat-vote", {"motion": void, **device_options, **asdict(order)}
        case [log_events.BoxRequested(motion, board=board)]:
            excluded_counters = [person for person in board_of(state) if person not in board]
            return "request-box", {"motion": motion, "without": excluded_counters}
        case _:
            return None


def _about_the_course(
    state: State, actor: str, now: datetime, events: Sequence[Event]
) -> ReplayedCommand | None:
    match events[-1]:
        case log_events.MinutesAgreed(digest):
            return "agree-minutes", {"minutes_hash": digest}
        case log_events.Abandoned(reason, since):
            return ("end-leaderless" if since else "abandon"), {"reason": reason}
        case _:
            return None


def box_events_due(state: State, entry: LoggedEvent) -> Events | None:
    """Recomputes the expected events of a ballot box entry; None for others. Raises Unlawful."""
    by_system = entry.actor == log_events.SYSTEM
    match entry.event:
        case log_events.BoxBallot(_, statement, signature, _, credential):
            return box_entries.ballot_events(
                state, entry.actor, statement, signature, credential, entry.time
            )
        case log_events.BoxShare(trustee=trustee) as share:
            author = trustee if trustee in state.members else log_events.SYSTEM
            return box_entries.share_events(state, share) if entry.actor == author else []
        case log_events.BoxKeyed() as keyed:
            return box_entries.keyed_events(state, keyed) if by_system else []
        case log_events.BoxCounted() as counted:
            return box_entries.counted_events(state, counted) if by_system else []
        case log_events.BoxRequested() | log_events.VoteOpened(box=str()) if by_system:
            return follow_up_events(state, entry.time)
        case _:
            return None
