"""The parts of a session's view that all viewers share, built once per version."""

from datetime import datetime, timedelta
from enum import StrEnum
from functools import cached_property
from typing import Any

from server.base.texts import say, stored_text
from server.base.times import from_text
from server.session.law import recording
from server.session.law.chair import answer_due, chair_away_since
from server.session.law.commands import FINAL_COMMANDS
from server.session.law.latecomers import has_work_ended
from server.session.law.leaderless import closes_without_chair, leaderless_notice
from server.session.law.timeouts import warned_end
from server.session.log.attendance import needed_now, quorum_now
from server.session.log.events import to_data
from server.session.log.outage_reasons import reason_text
from server.session.log.sites import is_cut_off, site_of
from server.session.log.stages import ENDED, GATHERING
from server.session.log.state import Attendance, Item, ItemStage, Member, Motion, State
from server.session.minutes.minutes import minutes_to_read_out
from server.session.record.media import lacks_picture, silent_step
from server.session.record.people import short_names_of, with_distinct_names
from server.session.record.periods import Period, duration, within
from server.session.record.record import SessionRecord
from server.session.record.whereabouts import may_have_kept_out
from server.session.view import models
from server.session.view.agenda_models import LabelledItem, Recess, ShownPlace
from server.session.view.closing_check import ClosingCheck, closing_check, unexcused_names
from server.session.view.context import PersonConnection, ViewContext
from server.session.view.delivery import delivery_view
from server.session.view.drafts import drafts_view
from server.session.view.evidence_models import Witnessed
from server.session.view.guests import guest_people, guests_shown
from server.session.view.item_texts import item_text_state, shown_item_text
from server.session.view.motions import MotionVisibility, motion_view
from server.session.view.sites import sites_view
from server.session.view.tasks import work_view
from server.session.view.telephone import telephones_view
from voting.electorate import may_vote, not_expected
from voting.translatable import join

_NOT_LIVE = PersonConnection(devices=0, line="none", microphone=False, camera=False)
_CHAT_SHOWN = 200
_RECENT_REPORT_AGE = timedelta(seconds=15)
_DISK_STEP = 100 * 1024 * 1024  # rounded down to this, or every checkpoint would change the view


class SharedViewParts:
    """The view parts that all viewers of one state share, each built on first use."""

    def __init__(
        self, state: State, context: ViewContext, now: datetime, head: models.Head
    ) -> None:
        self.state = state
        self.context = context
        self.now = now
        self.head = head
        self.named = with_distinct_names(state)
        self._motions: dict[tuple[str, MotionVisibility], models.Motion] = {}

    @cached_property
    def shared_fields(self) -> dict[str, Any]:
        """The fields of a view that do not depend on the viewer."""
        state = self.named
        context = self.context
        convening = self.state.convened
        is_over = state.stage not in ENDED and has_work_ended(self.state)
        short_names = short_names_of(state)
        return {
            "id": state.session,
            "cell_name": convening.cell_name,
            "committee": convening.committee,
            "title": convening.title,
            "mode": convening.mode,
            "kind": convening.kind,
            "stage": enum_value(state.stage),
            "starts_at": state.starts_at,
            "opened_at": state.opened_at,
            "closed_at": state.ended_at,
            "end_reason": state.end_reason,
            "adjourned_until": from_text(resume_date)
            if (resume_date := state.adjourned_until)
            else None,
            "recess": _recess(state, context),
            "now": self.now,
            "was_server_down": may_have_kept_out(state),
            "chair": state.chair,
            "secretary": state.secretary,
            "planned_secretary": state.planned_secretary,
            "chair_away_since": chair_away_since(state) if state.stage not in ENDED else None,
            "chair_asked_until": answer_due(state) if state.stage not in ENDED else None,
            "leaderless": _leaderless(state, context, self.now),
            "ends_itself_at": warned_end(self.state, context.serving_since, self.now),
            "people": [
                _person(state, member, short_names[person], context, is_over)
                for person, member in state.members.items()
            ],
            "quorum": _quorum(state),
            "items": _items(state),
            "current_item": state.current,
            "shown": state.shown and ShownPlace.from_row(state.shown),
            "shown_at": state.shown and state.showings[-1].start,
            "all_muted": mute_order(state),
            "floor": floor_view(state),
            "queue": list(state.queue),
            "spoke_on_item": len({t.person for t in state.turns if t.item == state.current}),
            "contributions": _contributions(state),
            "recorder": _recorder(state, context, self.now),
            "item_text": shown_item_text(state, context.current_text),
            "drafts": drafts_view(state),
            "work": work_view(state),
            "sites": sites_view(state),
            "guests": guests_shown(state),
            "guest_people": guest_people(state, context, short_names),
            "telephones": telephones_view(state),
            "chat_allowed": state.chat_allowed,
            "chat": _chat(state),
            "wording": convening.wording,
            "minutes_agreed": state.minutes_agreed,
            "conclusion": state.conclusion,
            "final": FINAL_COMMANDS,
            "head": self.head,
            "witnessed_seq": state.witnessed_seq,
            "witnessed": _countersignature(state),
            "upper_committee_connected": context.upper_connected,
            "needs_pairing": not context.upper_paired,
            "media_down": context.media_down,
            "trouble": say(f"refused.{context.trouble}") if context.trouble else "",
        }

    @cached_property
    def delivery(self) -> models.Delivery:
        return delivery_view(self.named, self.context, self.now)

    def shows_excuses(self, person: str | None) -> bool:
        """Returns whether a viewer's list of people has reasons that the others' lists lack."""
        return bool(self._excuses) and self.presides(person)

    def presides(self, person: str | None) -> bool:
        return person is not None and person in (self.state.chair, self.state.secretary)

    def fields_for(self, person: str | None) -> dict[str, Any]:
        """Returns the shared fields, for chair and session secretary with the members' excuses."""
        return self._fields_with_excuses if self.shows_excuses(person) else self.shared_fields

    @cached_property
    def _excuses(self) -> dict[str, str]:
        """The reasons in replies to the summons that the roll call has not put on record."""
        unexcused = (Attendance.EXPECTED, Attendance.ABSENT)
        return {
            person: excuse
            for person, excuse in self.context.excuses.items()
            if (member := self.state.members.get(person)) and member.attendance in unexcused
        }

    @cached_property
    def _fields_with_excuses(self) -> dict[str, Any]:
        people = [
            one.model_copy(update={"reason": one.reason or self._excuses.get(one.id, "")})
            for one in self.shared_fields["people"]
        ]
        return self.shared_fields | {"people": people}

    @cached_property
    def _state_now(self) -> State:
        """What a reading of the minutes would describe now, open waits included."""
        return self.state.as_read_at(max(self.now, self.state.time))

    @cached_property
    def _record_now(self) -> SessionRecord | None:
        return SessionRecord(self._state_now) if self.state.opened_at else None

    @cached_property
    def minutes(self) -> str:
        """The text of the minutes so far, shown to chair and secretary."""
        return minutes_to_read_out(self._state_now)

    @cached_property
    def check(self) -> ClosingCheck | None:
        return closing_check(self._record_now) if self._record_now else None

    @cached_property
    def unexcused(self) -> list[str]:
        return unexcused_names(self._record_now) if self._record_now else []

    def motion(self, motion: Motion, sight: MotionVisibility) -> models.Motion:
        """Returns the motion's view at this visibility level, cached."""
        key = (motion.id, sight)
        if key not in self._motions:
            self._motions[key] = motion_view(self.state, motion, sight, self.now)
        return self._motions[key]


def enum_value(value: StrEnum) -> Any:
    """The enum's value, for a Literal field that pydantic validates."""
    return value.value


def _recess(state: State, context: ViewContext) -> Recess | None:
    if context.recess is None or state.resume_to is None:
        return None
    return context.recess.model_copy(update={"resumes_to": state.resume_to.value})


def _leaderless(state: State, context: ViewContext, now: datetime) -> str:
    notice = leaderless_notice(state, context.serving_since, now)
    closes = notice and closes_without_chair(state)
    return join((notice, say("session.leaderless.closes"))) if closes else notice


def _title(state: State, member: Member) -> str:
    takes_minutes = member.line.id == state.secretary and not member.line.title
    if takes_minutes:
        return say("session.title.secretary")
    return stored_text(member.line.title, "office_title.")


def _person(
    state: State, member: Member, short_name: str, context: ViewContext, is_over: bool
) -> models.Person:
    line = member.line
    is_reachable = member.connected or (member.call and member.call.in_room)
    connection = context.people.get(line.id, _NOT_LIVE) if is_reachable else _NOT_LIVE
    exclusion = member.barred if member.noted else None
    return models.Person(
        id=line.id,
        name=line.name,
        short_name=short_name,
        title=_title(state, member),
        honour=line.honour,
        official=line.official,
        votes=may_vote(member.standing, state.rules),
        attendance="absent_reason" if exclusion else enum_value(member.attendance),
        place=enum_value(member.place) if member.place else None,
        connected=member.connected,
        devices=connection.devices,
        since=member.since,
        checked_in=member.checked_in,
        entered=member.present and member.unmarked is not None,
        unreached=member.is_unreached,
        too_late=is_over and not member.attended,
        vouched_by=list(member.vouched_by),
        # Pages send a reason back unless the member is barred, so only a bar is translatable.
        reason=exclusion.text_vi if exclusion else str(member.reason),
        barred=exclusion is not None,
        excused_by_standing=not_expected(member.standing) is not None,
        site_cut_off=member.attendance is Attendance.EXPECTED
        and is_cut_off(state, site_of(state, line.id)),
        line=connection.line,
        key_id=member.certificates[-1].key_id if member.certificates else None,
        microphone=connection.microphone,
        camera=connection.camera,
        asked_floor_at=member.asked_at,
    )


def _quorum(state: State) -> models.Quorum:
    count = quorum_now(state)
    return models.Quorum(
        present=count.present,
        base=count.base,
        needed_half=count.needed_half,
        needed_two_thirds=count.needed_two_thirds,
        half_met=count.half_met,
        two_thirds_met=count.two_thirds_met,
        attendance_floor=count.floor_needed,
        floor_met=count.floor_met,
        needed_now=needed_now(state),
    )


def _time_spent(state: State, item: Item) -> timedelta:
    """Returns an item's time so far, without the span that is still running."""
    spans = ((span.end or state.ended_at or span.start) - span.start for span in item.spans)
    return sum(spans, timedelta())


def _next_item_expected_at(state: State) -> datetime:
    """Returns when the last item was left, or when the current item's planned time is used up."""
    times = [state.opened_at or state.starts_at]
    for item in (item for item in state.items.values() if item.spans):
        remaining_time = max(
            timedelta(minutes=item.line.minutes) - _time_spent(state, item), timedelta()
        )
        times.append(item.spans[-1].end or item.spans[-1].start + remaining_time)
    return max(times)


def _items(state: State) -> list[models.ItemState]:
    """Builds the agenda items' views. They do not depend on the clock: clients count seconds."""
    item_views = []
    next_start = _next_item_expected_at(state)
    for item in state.items.values():
        line = item.line
        started_at = item.started_at
        expected_at = (
            started_at if started_at and item.stage is not ItemStage.WAITING else next_start
        )
        is_running = item.stage is ItemStage.CURRENT and state.ended_at is None
        if item.stage is ItemStage.WAITING:
            next_start += timedelta(minutes=line.minutes)
        presenter = state.planned(line.presenter_id)
        agenda = LabelledItem(
            id=line.id,
            number=line.number,
            label=str(item.label),
            kind=line.kind,
            title=line.title,
            minutes=line.minutes,
            motion=line.motion,
            decision=line.decision,
            contents=list(line.contents),
            presenter_id=presenter and line.presenter_id,
            presenter_name=state.name(presenter),
        )
        item_views.append(
            models.ItemState(
                item=agenda,
                state=enum_value(item.stage),
                started_at=started_at,
                seconds=int(_time_spent(state, item).total_seconds()),
                current_since=item.spans[-1].start if is_running else None,
                expected_at=expected_at,
                conclusion=item.conclusion,
                postponed_why=item.postponed_why,
                text=item_text_state(state, line.id),
            )
        )
    return item_views


def mute_order(state: State) -> models.MuteOrder | None:
    if state.all_muted is None:
        return None
    seq, order = state.all_muted
    return models.MuteOrder(seq=seq, spared=order.spared)


def mutes_of(state: State, person: str | None) -> dict[str, int]:
    """Returns, by media source, the log entry in which the chair last muted the person."""
    return {source: seq for (muted, source), seq in state.muted.items() if muted == person}


def floor_view(state: State) -> models.Speaking | None:
    if state.floor is None:
        return None
    outages = [Period(*outage) for outage in state.history.outages]
    downtime = duration(within(outages, [Period(state.floor.began_at, state.time)]))
    return models.Speaking(
        person=state.floor.person,
        since=state.floor.began_at,
        counted_from=state.floor.began_at + downtime,
        limit_seconds=state.rules.number("floor.seconds"),
    )


def _recorder(state: State, context: ViewContext, now: datetime) -> models.RecorderState:
    recorder_status = context.recorder
    recorder_state = state.recorder
    stage = enum_value(recorder_state.stage)
    if (
        state.stage in GATHERING
        and recorder_status is not None
        and now - recorder_status.at < _RECENT_REPORT_AGE
    ):
        stage = recorder_status.state  # before the opening nothing of it is in the log yet
    reason = recorder_state.reason
    if unlogged_reason := recording.unlogged_outage_reason(state, recorder_status, now):
        stage = "stopped"
        reason = unlogged_reason
    recording_status = recorder_status if stage == "recording" else None
    return models.RecorderState(
        media=recording.confirmed_media(state, recording_status) if recording_status else (),
        silent_step=silent_step(state),
        lacks_picture=lacks_picture(state),
        pause_seconds=state.rules.number("recording.pause_seconds"),
        hall_cut_off=stage == "recording" and state.history.hall_cut_off,
        state=stage,
        since=recorder_state.since,
        reason=reason_text(reason),
        gaps=[
            models.Gap(**{"from": g.start}, to=g.end, reason=reason_text(g.reason))
            for g in recorder_state.gaps
        ],
        tracks=len(recorder_status.tracks) if recorder_status else 0,
        disk_free=recorder_status.disk_free // _DISK_STEP * _DISK_STEP if recorder_status else 0,
    )


def _contributions(state: State) -> list[models.Contribution]:
    return [
        models.Contribution(
            person=t.person, item_id=t.item, began_at=t.began_at, ended_at=t.ended_at
        )
        for t in state.turns
    ]


def _chat(state: State) -> list[models.Message]:
    return [
        models.Message(person=c.person, text=c.text, at=c.at) for c in state.chat[-_CHAT_SHOWN:]
    ]


def _countersignature(state: State) -> Witnessed | None:
    event = state.witnessed
    return Witnessed.model_validate(to_data(event)) if event else None
