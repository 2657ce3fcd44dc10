"""The log's fold (reducer): applies an event to a state, without checking that it is lawful."""

from collections.abc import Iterable, Mapping
from datetime import UTC, datetime
from typing import Any

from server.base.times import from_text
from server.session.log import (
    events,
    fold_boxes,
    fold_corrections,
    fold_drafts,
    fold_guests,
    fold_items,
    fold_people,
    fold_votes,
)
from server.session.log.ballot_ledger import LogLedger
from server.session.log.copying import replace
from server.session.log.events import LoggedEvent
from server.session.log.fold_history import history_after, with_statuses
from server.session.log.fold_items import apply_showing_event, put_away_if_over
from server.session.log.fold_people import amended
from server.session.log.fold_telephone import apply_telephone_event, update_calls
from server.session.log.stages import Stage, checked_transition
from server.session.log.state import (
    AttachmentWithdrawal,
    ChairQuestion,
    Correction,
    Gap,
    Interval,
    Item,
    Message,
    Note,
    Recorder,
    RecorderStage,
    ScheduleChange,
    State,
)
from server.session.log.typists import TextKey, Typist, text_key
from server.verify.malformed import Malformed
from voting.kinds import held_under
from voting.rules import RuleSet, rules_of_log


class BrokenLog(Malformed):
    """Raised when a log cannot be folded: a wrong first event, sequence or rule version."""


def fold(session: str, log: Iterable[LoggedEvent]) -> State | None:
    """Computes a session's state from its events; None for an empty log."""
    state: State | None = None
    for logged in log:
        state = initial_state(session, logged) if state is None else apply(state, logged)
    return state


def initial_state(session: str, logged: LoggedEvent) -> State:
    """The state after the first event, which must be a convening."""
    first = logged.event
    if not isinstance(first, events.Convened) or logged.seq != 1:
        raise BrokenLog("a log begins with its convening")
    rules = _rules(first, first.rules, first.rule_version)
    return State(
        session=session,
        convened=first,
        rules=rules,
        stage=Stage.CONVENED,
        seq=1,
        head=logged.hash,
        time=logged.time,
        convened_at=logged.time,
        chair=first.chair,
        deputy=first.deputy,
        starts_at=from_text(first.starts_at),
        place=first.place,
        authorisation=first.authorisation,
        eligibility=first.eligibility,
        members={line.id: fold_people.member_as_convened(line, rules) for line in first.roster},
        items={line.id: Item(line) for line in sorted(first.items, key=lambda i: i.number)},
        ledger=LogLedger().with_head(logged.hash),
    )


def _rules(first: events.Convened, data: dict[str, Any], version: str) -> RuleSet:
    rules = rules_of_log(data)
    if rules.version != version:
        raise BrokenLog("the rules do not have the version that is named")
    return held_under(rules, first.kind, first.mode)


def apply(state: State, logged: LoggedEvent) -> State:
    """Returns the state after one event. Raises BrokenLog if it is out of sequence."""
    if logged.seq != state.seq + 1:
        raise BrokenLog(f"event {logged.seq} after {state.seq}")
    changed = put_away_if_over(state, _changed(state, logged), logged.time)
    changed = fold_guests.update_guests(update_calls(changed, logged), logged.time)
    commands = changed.commands
    if logged.command is not None:
        commands = {**commands, (logged.actor, logged.command): logged.seq}
    presides = logged.actor == changed.chair
    return replace(
        changed,
        chair_acted_at=logged.time if presides else changed.chair_acted_at,
        question=None if presides else _with_actor_seen(changed.question, logged.actor),
        seq=logged.seq,
        head=logged.hash,
        time=logged.time,
        ledger=changed.ledger.with_head(logged.hash),
        commands=commands,
        members=with_statuses(state, changed, logged.time),
        history=history_after(state, changed, logged),
        typists=_with_typist(state, logged),
        unwitnessed=not isinstance(logged.event, events.HeadWitnessed),
    )


def _with_typist(state: State, logged: LoggedEvent) -> Mapping[TextKey, Typist]:
    if (key := text_key(logged)) is None:
        return state.typists
    roles: dict[str | None, Typist] = {state.secretary: "secretary", state.chair: "chair"}
    return {**state.typists, key: roles.get(logged.actor, "other")}


def _with_actor_seen(question: ChairQuestion | None, actor: str) -> ChairQuestion | None:
    return question and replace(question, heard=question.heard | {actor})


def _changed(state: State, logged: LoggedEvent) -> State:
    for part in (
        fold_people.apply_people_event,
        fold_items.apply_item_event,
        fold_corrections.apply_correction_event,
        fold_votes.apply_vote_event,
        fold_boxes.apply_box_event,
        _course,
        _record,
        fold_items.apply_work_event,
        fold_drafts.apply_draft_event,
        fold_guests.apply_guest_event,
        apply_showing_event,
        apply_telephone_event,
    ):
        if (new := part(state, logged)) is not None:
            return new
    raise BrokenLog(f"no fold for {logged.event.TYPE}")


def _to(state: State, stage: Stage, **more: Any) -> State:
    return replace(state, stage=checked_transition(state.stage, stage), **more)


def _course(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event that changes the session's stage or chair; None for other events."""
    match logged.event:
        case events.WaitingOpened():
            return _to(state, Stage.WAITING, waiting_at=logged.time)
        case events.Opened(status):
            recorder = replace(
                state.recorder, stage=RecorderStage(status or "off"), since=logged.time
            )
            return _to(state, Stage.OPEN, opened_at=logged.time, recorder=recorder)
        case events.SecretaryNamed(person):
            return replace(_succeeded(state, secretary=True), secretary=person)
        case events.RollCallStarted():
            return _to(state, Stage.ROLL_CALL, roll_seq=logged.seq)
        case events.RollCallFinished(here, base):
            return _to(state, Stage.AGENDA, roll=(here, base), roll_at=logged.time)
        case events.AgendaApproved():
            return _to(state, Stage.ITEMS, agenda_approved_at=logged.time)
        case events.RecessBegun():
            recesses = (*state.recesses, Interval(logged.time, None))
            return _to(state, Stage.RECESS, resume_to=state.stage, recesses=recesses)
        case events.Resumed():
            back = _with_recess_over(state, logged.time)
            return _to(back, state.resume_to or Stage.ITEMS, resume_to=None)
        case events.Concluded(text):
            return _to(state, Stage.CONCLUDING, conclusion=text, current=None)
        case events.MinutesRead(text, digest):
            stage = Stage.MINUTES
            read = state if state.stage is stage else _to(state, stage)
            return replace(
                read,
                minutes_text=text,
                minutes_hash=digest,
                minutes_stale=False,
                at_reading=replace(state, at_reading=None),
                minutes_agreed=False,
            )
        case events.MinutesAgreed():
            return replace(state, minutes_agreed=True)
        case events.Closed(leaderless_since=since):
            return replace(_ended(state, Stage.CLOSED, logged), leaderless_since=since or "")
        case events.Adjourned(reason, until):
            ended = _ended(state, Stage.ADJOURNED, logged)
            return replace(ended, end_reason=reason, adjourned_until=until)
        case events.Abandoned(reason, since):
            ended = _ended(state, Stage.ABANDONED, logged)
            return replace(ended, end_reason=reason, leaderless_since=since)
        case events.ChairAsked():
            return replace(state, question=ChairQuestion(logged.time))
        case events.ChairAnswered():
            return state
        case events.ChairTaken(person) | events.ChairHanded(person):
            absent_since = None if state.members[person].connected else logged.time
            both = person == state.secretary
            left = _succeeded(state, chair=True, secretary=both)
            secretary = None if both else state.secretary
            return replace(
                left,
                chair=person,
                chair_away_since=absent_since,
                chair_acted_at=logged.time,
                question=None,
                secretary=secretary,
            )
        case _:
            return None


def _with_recess_over(state: State, at: datetime) -> State:
    return replace(state, recesses=(*state.recesses[:-1], replace(state.recesses[-1], end=at)))


def _succeeded(state: State, *, chair: bool = False, secretary: bool = False) -> State:
    """Records the outgoing chair or secretary, and marks unapproved minutes to be read again."""
    if chair and state.opened_at is not None:
        state = replace(state, chairs=(*state.chairs, state.chair))
    if secretary and state.roll_seq and state.secretary is not None:
        state = replace(state, secretaries=(*state.secretaries, state.secretary))
    return replace(state, minutes_stale=state.minutes_stale or not state.minutes_agreed)


def _ended(state: State, stage: Stage, logged: LoggedEvent) -> State:
    """Moves the session to an ended stage and closes every member's presence interval."""
    return _to(
        state,
        stage,
        ended_at=logged.time,
        ended_by=logged.actor,
        floor=None,
        queue=(),
        members={p: fold_people.stop_presence(m, logged.time) for p, m in state.members.items()},
    )


def _record(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event on attachments, schedule, notes, chat, recording or report; else None."""
    match logged.event:
        case events.DocumentAdded(document):
            return replace(state, added=(*state.added, document))
        case events.DocumentWithdrawn(document, reason, replaced_by):
            withdrawal = AttachmentWithdrawal(
                document=document,
                by=logged.actor,
                reason=reason,
                replaced_by=replaced_by,
                at=logged.time,
            )
            return replace(state, withdrawn=(*state.withdrawn, withdrawal))
        case events.Rescheduled() as to:
            return _moved(state, to, logged)
        case events.SummonsAmended() as amendment:
            return amended(state, amendment, logged.actor, logged.time)
        case events.NoteAdded(note_id, item, person, text, kind):
            own = kind == "reserved" and person == logged.actor
            note = Note(
                id=note_id, item=item, person=person, text=text, at=logged.time, kind=kind, own=own
            )
            return replace(state, notes=(*state.notes, note), minutes_stale=True)
        case events.ChatAllowed(allowed):
            return replace(state, chat_allowed=allowed)
        case events.MessageSaid(person, text):
            return replace(state, chat=(*state.chat, Message(person, text, logged.time)))
        case events.RecorderChanged(new, reason, since):
            at = from_text(since) if since else logged.time
            return replace(state, recorder=_recorder(state.recorder, new, reason, at))
        case events.ServerRestarted():
            return state  # only the history keeps it
        case events.RecordingGap() as gap:
            return replace(state, recorder=_with_gap(state.recorder, gap))
        case events.Checkpointed(nonce=nonce):
            recorder = replace(
                state.recorder,
                checkpoint_at=logged.time,
                nonce_answered=state.recorder.nonce_answered or nonce == state.recorder.nonce,
            )
            return replace(state, recorder=recorder)
        case events.HeadWitnessed(seq=seq) as event:
            return replace(state, witnessed=event, witnessed_seq=seq, witnessed_at=logged.time)
        case events.RecordingFinished():
            recorder = replace(state.recorder, stage=RecorderStage.OFF, since=logged.time)
            return replace(state, recorder=recorder, recording_finished=True)
        case events.TranscriptMade(sha256=digest):
            return replace(state, transcript=digest)
        case events.ReportSealed(sha256=digest):
            return replace(state, report_sealed=digest)
        case events.ReportReceived() as event:
            return replace(state, report_received=event)
        case events.DocumentsNumbered(numbers=numbers):
            return replace(state, numbers=numbers, numbered=(logged.seq, logged.hash))
        case events.ReportReviewed() as event:
            return replace(state, review=event)
        case events.ReportCorrected(version, corrects, text):
            correction = Correction(
                version=version,
                corrects=corrects,
                reason=state.review.note if state.review else "",
                text=text,
                person=logged.actor,
                at=logged.time,
                seq=logged.seq,
                head=logged.hash,
            )
            return replace(state, corrections=(*state.corrections, correction))
        case _:
            return None


def _moved(state: State, to: events.Rescheduled, logged: LoggedEvent) -> State:
    version = to.rule_version
    moved = ScheduleChange(
        starts_at=state.starts_at,
        place=state.place,
        by=logged.actor,
        reason=to.reason,
        at=logged.time,
        rule_version=version,
        time_changed=from_text(to.starts_at) != state.starts_at,
        place_changed=to.place != state.place,
    )
    first = state.convened
    return replace(
        state,
        convened=replace(first, month=to.month or first.month, title=to.title or first.title),
        starts_at=from_text(to.starts_at),
        place=to.place,
        authorisation=to.authorisation,
        eligibility=to.eligibility or state.eligibility,
        rules=state.rules if to.rules is None else _rules(state.convened, to.rules, version),
        moves=(*state.moves, moved),
    )


def _recorder(old: Recorder, new: str, reason: str, at: datetime) -> Recorder:
    stage = RecorderStage(new)
    gaps = old.gaps
    if stage is RecorderStage.STOPPED and old.stage is not RecorderStage.STOPPED:
        gaps = (*gaps, Gap(at, None, reason))
    elif old.stage is RecorderStage.STOPPED and stage is not RecorderStage.STOPPED:
        gaps = tuple(gap if gap.end else replace(gap, end=at) for gap in gaps)
    return replace(old, stage=stage, since=at, reason=reason, gaps=gaps)


def _with_gap(old: Recorder, event: events.RecordingGap) -> Recorder:
    """Adds a gap reported by the recorder, replacing the server's less exact overlapping ones."""
    new = replace(old, gaps_told=event.number)
    if event.track:
        return new
    start, end = (datetime.fromtimestamp(ms / 1000, UTC) for ms in (event.from_ms, event.to_ms))
    others = [gap for gap in old.gaps if gap.start >= end or (gap.end and gap.end <= start)]
    gaps = sorted((*others, Gap(start, end, event.reason)), key=lambda gap: gap.start)
    return replace(new, gaps=tuple(gaps))
