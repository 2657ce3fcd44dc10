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
from server.session.log.fold_sites import apply_site_event, update_single_hall, update_sites
from server.session.log.fold_telephone import apply_telephone_event, update_calls
from server.session.log.fold_texts import apply_text_event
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
from server.session.log.usage import Usage, usage_after
from server.verify.malformed import Malformed
from voting.kinds import held_under
from voting.rules import RuleSet, rules_of_log


class BrokenLog(Malformed):
    """Raised when a log cannot be folded: a wrong first event, sequence or rule version."""


def fold(session: str, log: Iterable[LoggedEvent]) -> State | None:
    """Computes a session's state from its events; None for an empty log."""
    state: State | None = None
    for entry in log:
        state = initial_state(session, entry) if state is None else apply(state, entry)
    return state


def initial_state(session: str, entry: LoggedEvent) -> State:
    """The state after the first event, which must be a convening."""
    convening = entry.event
    if not isinstance(convening, events.Convened) or entry.seq != 1:
        raise BrokenLog("a log begins with its convening")
    rules = _session_rules(convening, convening.rules, convening.rule_version)
    return State(
        session=session,
        convened=convening,
        rules=rules,
        stage=Stage.CONVENED,
        seq=1,
        head=entry.hash,
        time=entry.time,
        convened_at=entry.time,
        member_acted_at=entry.time,
        chair=convening.chair,
        deputy=convening.deputy,
        starts_at=from_text(convening.starts_at),
        place=convening.place,
        authorisation=convening.authorisation,
        eligibility=convening.eligibility,
        members={line.id: fold_people.member_as_convened(line, rules) for line in convening.roster},
        items={line.id: Item(line) for line in sorted(convening.items, key=lambda i: i.number)},
        ledger=LogLedger().with_head(entry.hash),
        usage=usage_after(Usage(), entry, True, len(convening.roster)),
    )


def _session_rules(convening: events.Convened, data: dict[str, Any], version: str) -> RuleSet:
    rules = rules_of_log(data)
    if rules.version != version:
        raise BrokenLog("the rules do not have the version that is named")
    return held_under(rules, convening.kind, convening.mode)


def apply(state: State, logged: LoggedEvent) -> State:
    """Returns the state after one event. Raises BrokenLog if it is out of sequence."""
    if logged.seq != state.seq + 1:
        raise BrokenLog(f"event {logged.seq} after {state.seq}")
    new_state = _dispatch_event(state, logged)
    new_state = put_away_if_over(state, new_state, logged.time)
    new_state = update_calls(new_state, logged)
    new_state = update_sites(state, new_state, logged)
    new_state = fold_guests.update_guests(new_state, logged.time)
    commands = new_state.commands
    if logged.command is not None:
        commands = {**commands, (logged.actor, logged.command): logged.seq}
    actor_is_chair = logged.actor == new_state.chair
    new_state = replace(
        new_state,
        chair_acted_at=logged.time if actor_is_chair else new_state.chair_acted_at,
        member_acted_at=logged.time if logged.actor in state.members else state.member_acted_at,
        question=None if actor_is_chair else _with_actor_seen(new_state.question, logged.actor),
        seq=logged.seq,
        head=logged.hash,
        time=logged.time,
        ledger=new_state.ledger.with_head(logged.hash),
        commands=commands,
        members=with_statuses(state, new_state, logged.time),
        history=history_after(state, new_state, logged),
        typists=_with_typist(state, logged),
        usage=usage_after(state.usage, logged, _is_in_office(state, logged), len(state.members)),
        unwitnessed=not isinstance(logged.event, events.HeadWitnessed),
    )
    return update_single_hall(state, new_state, logged)


def _is_in_office(state: State, logged: LoggedEvent) -> bool:
    """Whether the entry is the work of a leader, the session secretary or a counting board."""
    is_counting = isinstance(logged.event, events.SheetPhotographed | events.BoxShare)
    is_preparing = state.opened_at is None
    return is_counting or is_preparing or logged.actor in (state.chair, state.secretary)


def _with_typist(state: State, logged: LoggedEvent) -> Mapping[TextKey, Typist]:
    """Notes which office the author of a typed text held when the text was entered."""
    if (key := text_key(logged)) is None:
        return state.typists
    roles: dict[str | None, Typist] = {state.secretary: "secretary", state.chair: "chair"}
    return {**state.typists, key: roles.get(logged.actor, "other")}


def _with_actor_seen(question: ChairQuestion | None, actor: str) -> ChairQuestion | None:
    return question and replace(question, heard=question.heard | {actor})


def _dispatch_event(state: State, logged: LoggedEvent) -> State:
    """Applies the event with the first reducer that knows its type."""
    for apply_event in (
        fold_people.apply_people_event,
        fold_items.apply_item_event,
        fold_corrections.apply_correction_event,
        fold_votes.apply_vote_event,
        fold_boxes.apply_box_event,
        _apply_course_event,
        _apply_record_event,
        fold_items.apply_work_event,
        fold_drafts.apply_draft_event,
        fold_guests.apply_guest_event,
        apply_showing_event,
        apply_telephone_event,
        apply_site_event,
        apply_text_event,
    ):
        if (new_state := apply_event(state, logged)) is not None:
            return new_state
    raise BrokenLog(f"no fold for {logged.event.TYPE}")


def _enter_stage(state: State, stage: Stage, **changes: Any) -> State:
    return replace(state, stage=checked_transition(state.stage, stage), **changes)


def _apply_course_event(state: State, logged: LoggedEvent) -> State | None:
    """Applies an event that changes the session's stage or chair; None for other events."""
    match logged.event:
        case events.WaitingOpened():
            return _enter_stage(state, Stage.WAITING, waiting_at=logged.time)
        case events.Opened(status):
            recorder = replace(
                state.recorder, stage=RecorderStage(status or "off"), since=logged.time
            )
            return _enter_stage(state, Stage.OPEN, opened_at=logged.time, recorder=recorder)
        case events.SecretaryNamed(person):
            return replace(_record_handover(state, secretary=True), secretary=person)
        case events.RollCallStarted():
            return _enter_stage(state, Stage.ROLL_CALL, roll_seq=logged.seq)
        case events.RollCallFinished(present_count, base):
            return _enter_stage(
                state, Stage.AGENDA, roll=(present_count, base), roll_at=logged.time
            )
        case events.AgendaApproved():
            return _enter_stage(state, Stage.ITEMS, agenda_approved_at=logged.time)
        case events.RecessBegun():
            recesses = (*state.recesses, Interval(logged.time, None))
            paused_state = replace(state, recesses=recesses, recess_seq=logged.seq)
            return _enter_stage(paused_state, Stage.RECESS, resume_to=state.stage)
        case events.Resumed():
            resumed_state = replace(_with_recess_over(state, logged.time), recess_seq=logged.seq)
            return _enter_stage(resumed_state, state.resume_to or Stage.ITEMS, resume_to=None)
        case events.Concluded(text):
            return _enter_stage(state, Stage.CONCLUDING, conclusion=text, current=None)
        case events.MinutesRead(text, digest):
            stage = Stage.MINUTES
            reading_state = state if state.stage is stage else _enter_stage(state, stage)
            return replace(
                reading_state,
                minutes_text=text,
                minutes_hash=digest,
                minutes_stale=False,
                at_reading=replace(state.as_read_at(logged.time), at_reading=None),
                minutes_agreed=False,
            )
        case events.MinutesAgreed():
            return replace(state, minutes_agreed=True)
        case events.Closed(leaderless_since=since):
            return replace(_end_session(state, Stage.CLOSED, logged), leaderless_since=since or "")
        case events.Adjourned(reason, until):
            ended_state = _end_session(state, Stage.ADJOURNED, logged)
            return replace(ended_state, end_reason=reason, adjourned_until=until)
        case events.Abandoned(reason, since):
            ended_state = _end_session(state, Stage.ABANDONED, logged)
            return replace(ended_state, end_reason=reason, leaderless_since=since)
        case events.ChairAsked():
            return replace(state, question=ChairQuestion(logged.time))
        case events.ChairAnswered() | events.KeptOpen():
            return state
        case events.ChairTaken(person) | events.ChairHanded(person):
            return _change_chair(state, person, logged.time)
        case _:
            return None


def _change_chair(state: State, person: str, now: datetime) -> State:
    """Makes a member the chair. If that member was the session secretary, the office is vacated."""
    absent_since = None if state.members[person].connected else now
    was_secretary = person == state.secretary
    return replace(
        _record_handover(state, chair=True, secretary=was_secretary),
        chair=person,
        chair_away_since=absent_since,
        chair_acted_at=now,
        question=None,
        secretary=None if was_secretary else state.secretary,
    )


def _with_recess_over(state: State, at: datetime) -> State:
    return replace(state, recesses=(*state.recesses[:-1], replace(state.recesses[-1], end=at)))


def _record_handover(state: State, *, chair: bool = False, secretary: bool = False) -> State:
    """Records the outgoing chair or secretary, and marks unapproved minutes to be read again."""
    if chair and state.opened_at is not None:
        state = replace(state, chairs=(*state.chairs, state.chair))
    if secretary and state.roll_seq and state.secretary is not None:
        state = replace(state, secretaries=(*state.secretaries, state.secretary))
    return replace(state, minutes_stale=state.minutes_stale or not state.minutes_agreed)


def _end_session(state: State, stage: Stage, logged: LoggedEvent) -> State:
    """Moves the session to an ended stage and closes every member's presence interval."""
    return _enter_stage(
        state,
        stage,
        ended_at=logged.time,
        ended_by=logged.actor,
        floor=None,
        queue=(),
        members={p: fold_people.stop_presence(m, logged.time) for p, m in state.members.items()},
    )


def _apply_record_event(state: State, logged: LoggedEvent) -> State | None:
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
        case events.Rescheduled() as rescheduling:
            return _reschedule(state, rescheduling, logged)
        case events.SummonsAmended() as amendment:
            return amended(state, amendment, logged.actor, logged.time)
        case events.NoteAdded(note_id, item, person, text, kind):
            is_own_opinion = kind == "reserved" and person == logged.actor
            note = Note(
                id=note_id,
                item=item,
                person=person,
                text=text,
                at=logged.time,
                kind=kind,
                own=is_own_opinion,
            )
            return replace(state, notes=(*state.notes, note), minutes_stale=True)
        case events.ChatAllowed(allowed):
            return replace(state, chat_allowed=allowed)
        case events.MessageSaid(person, text):
            return replace(state, chat=(*state.chat, Message(person, text, logged.time)))
        case events.RecorderChanged(stage_name, reason, since):
            at = from_text(since) if since else logged.time
            return replace(
                state, recorder=_with_recorder_stage(state.recorder, stage_name, reason, at)
            )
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


def _reschedule(state: State, event: events.Rescheduled, logged: LoggedEvent) -> State:
    version = event.rule_version
    schedule_change = ScheduleChange(
        starts_at=state.starts_at,
        place=state.place,
        by=logged.actor,
        reason=event.reason,
        at=logged.time,
        rule_version=version,
        time_changed=from_text(event.starts_at) != state.starts_at,
        place_changed=event.place != state.place,
    )
    convening = state.convened
    return replace(
        state,
        convened=replace(
            convening, month=event.month or convening.month, title=event.title or convening.title
        ),
        starts_at=from_text(event.starts_at),
        place=event.place,
        authorisation=event.authorisation,
        eligibility=event.eligibility or state.eligibility,
        rules=state.rules
        if event.rules is None
        else _session_rules(state.convened, event.rules, version),
        moves=(*state.moves, schedule_change),
    )


def _with_recorder_stage(
    recorder: Recorder, stage_name: str, reason: str, at: datetime
) -> Recorder:
    """Sets the stage. A gap begins when the recorder stops, and ends when it leaves that stage."""
    stage = RecorderStage(stage_name)
    gaps = recorder.gaps
    if stage is RecorderStage.STOPPED and recorder.stage is not RecorderStage.STOPPED:
        gaps = (*gaps, Gap(at, None, reason))
    elif recorder.stage is RecorderStage.STOPPED and stage is not RecorderStage.STOPPED:
        gaps = tuple(gap if gap.end else replace(gap, end=at) for gap in gaps)
    return replace(recorder, stage=stage, since=at, reason=reason, gaps=gaps)


def _with_gap(recorder: Recorder, event: events.RecordingGap) -> Recorder:
    """Adds a gap reported by the recorder, replacing the server's less exact overlapping ones."""
    updated_recorder = replace(recorder, gaps_told=event.number)
    if event.track:
        return updated_recorder
    start = datetime.fromtimestamp(event.from_ms / 1000, UTC)
    end = datetime.fromtimestamp(event.to_ms / 1000, UTC)
    other_gaps = [
        gap for gap in recorder.gaps if gap.start >= end or (gap.end and gap.end <= start)
    ]
    gaps = sorted((*other_gaps, Gap(start, end, event.reason)), key=lambda gap: gap.start)
    return replace(updated_recorder, gaps=tuple(gaps))
