"""The points and facts that the verdict takes from the record of a session. Pure."""

from collections.abc import Collection, Iterator
from datetime import datetime, timedelta
from typing import NamedTuple

from server.base.times import clock_vi
from server.session.log import events
from server.session.log.state import ItemStage
from server.session.minutes.current.minutes import is_changed_after_approval
from server.session.minutes.current.sentences import vote_names
from server.session.record.draft_changes import lost_changes
from server.session.record.outages import outages_after_end, outages_before_opening
from server.session.record.people import Absence, Person, Wait
from server.session.record.periods import Period, duration, within
from server.session.record.record import SessionRecord
from server.session.record.sites import (
    LostLink,
    cause_key,
    is_cut_by_outage,
    lost_links,
    other_hall_outages,
)
from server.session.record.sittings import WholeSession
from server.session.record.unseen_hall import is_hall_unseen
from server.verify.answers import Fact, Ground, ground
from server.verify.catalogue import phrase
from server.verify.verdict.lawful import rough_length, uncounted_text
from voting.kinds import least_minutes
from voting.translatable import join

# The most members that one point names, and the most separate points on absences without a vote.
MAX_NAMED = 4


class _AbsenceGroup(NamedTuple):
    """Members who were away in the same minutes, for the same reason."""

    absence: Absence  # that of the first member
    names: list[str]


class RepeatedAbsence(NamedTuple):
    """Members who were absent without a reason from several sessions, up to this one."""

    member_ids: Collection[str]
    sessions: int


NOBODY = RepeatedAbsence((), 0)


def record_grounds(record: SessionRecord, repeated: RepeatedAbsence = NOBODY) -> Iterator[Ground]:
    yield from _unexcused_grounds(record, repeated)
    yield from _early_opening_grounds(record)
    yield from _wait_grounds(record)
    yield from _too_late_grounds(record)
    yield from _absence_grounds(record)
    yield from _site_grounds(record)
    yield from _interruption_grounds(record)
    yield from _roll_correction_grounds(record)
    yield from _postponement_grounds(record)
    if lost_count := len(list(lost_changes(record.state))):
        yield ground("sittings.changes_lost", count=lost_count)
    # The documents of earlier laws have other rules for what is appended.
    if record.state.convened.under_law(5) and is_changed_after_approval(record):
        yield ground("record.changed_after_approval", record.business_ended_at)


def _site_grounds(record: SessionRecord) -> Iterator[Ground]:
    state = record.state
    unnamed_key = "record.main_site" if state.sites else "record.hall"
    for link in lost_links(record):
        site = state.sites.get(link.site)
        length = _working_length(record, link.period)
        if is_cut_by_outage(record, link):
            length = phrase("record.cut_by_outage", what=length)
        yield ground(
            "record.site_lost",
            link.period.start,
            site=phrase("record.named_site", name=site.name) if site else phrase(unnamed_key),
            length=length,
            votes=_votes_during_phrase(record, link.period),
            names=", ".join(map(state.name, (*link.people, *link.unreached))),
        )


def _unexcused_grounds(record: SessionRecord, repeated: RepeatedAbsence) -> Iterator[Ground]:
    """Names the whole session's unexcused absentees, also where the repeaters are hidden."""
    people = WholeSession(record).unexcused
    repeaters = [member.name for member in people if member.member_id in repeated.member_ids]
    roll_at = record.state.roll_at
    doubts = phrase("record.doubt_hall") if is_hall_unseen(record) else ""
    if repeaters:
        names = ", ".join(repeaters)
        yield ground(
            "record.always_unexcused",
            roll_at,
            names=names,
            sessions=repeated.sessions,
            doubts=doubts,
        )
    if people:
        names = ", ".join(member.name for member in people)
        yield ground("record.unexcused", roll_at, names=names, doubts=doubts)


def _interruption_grounds(record: SessionRecord) -> Iterator[Ground]:
    end = record.ended_at
    gaps = [Period(gap.start, gap.end or end) for gap in record.state.recorder.gaps]
    outages = [*outages_before_opening(record), *record.outages, *outages_after_end(record)]
    if quorum_at := record.late_quorum_at:
        late_key = "record.late_roll_call" if record.is_roll_call_late else "record.late_quorum"
        yield ground(late_key, quorum_at, time=clock_vi(quorum_at))
    for key, periods in (
        ("record.server_down", outages),
        ("record.rejoining", record.rejoining_to_note),
        ("record.no_quorum", record.quorum_lost),
        (
            "record.chairs_site_lost" if record.state.sites else "record.hall_lost",
            other_hall_outages(record),
        ),
        ("record.idle", record.idle),
        ("record.outage", within(gaps, [Period(record.opened_at, end)])),
    ):
        for period in periods:
            length = rough_length(duration([period]))
            yield ground(
                key, period.start, length=length, votes=_votes_during_phrase(record, period)
            )


def _roll_correction_grounds(record: SessionRecord) -> Iterator[Ground]:
    """Reports each presence that was struck from the roll, if a vote took place during it."""
    for person, presence in record.state.struck:
        period = Period(presence.start, presence.end or record.ended_at)
        if votes := _votes_during_phrase(record, period):
            name = record.state.name(person)
            yield ground("record.roll_corrected", presence.end, name=name, votes=votes)


def _postponement_grounds(record: SessionRecord) -> Iterator[Ground]:
    steps = record.steps(events.ItemPostponed)
    times_by_item = {getattr(step.event, "item", ""): step.at for step in steps}
    for key, postponed_at in times_by_item.items():
        item = record.state.items[key]
        if item.stage is ItemStage.POSTPONED:
            yield ground(
                "record.postponed", postponed_at, item=item.label, reason=item.postponed_why
            )


def _votes_during_phrase(record: SessionRecord, period: Period) -> str:
    motions = [vote.motion.id for vote in record.votes_during(period)]
    return phrase("record.during", votes=vote_names(record, motions)) if motions else ""


def _early_opening_grounds(record: SessionRecord) -> Iterator[Ground]:
    state = record.state
    # Before law 5, the documents do not state it either.
    if state.minutes_early and state.convened.under_law(5):
        count = len(record.missed_early_opening)
        yield ground(
            "record.early_without" if count else "record.early",
            record.opened_at,
            minutes=state.minutes_early,
            time=clock_vi(state.starts_at),
            count=count,
        )


def _wait_grounds(record: SessionRecord) -> Iterator[Ground]:
    """Yields one point for each group of members who waited in the same minutes."""
    groups: dict[tuple[object, ...], list[tuple[Person, Wait]]] = {}
    for person in record.people.values():
        for wait in person.waits:
            minutes = _minute(wait.period.start), _minute(wait.period.end)
            key = minutes, wait.cause, _was_checked_in(person)
            groups.setdefault(key, []).append((person, wait))
    for group in groups.values():
        person, wait = group[0]
        yield ground(
            "record.waited" if _was_checked_in(person) else "record.kept_out",
            wait.period.start,
            who=_subject(list(dict.fromkeys(member.name for member, _ in group))),
            what=phrase(f"record.wait_{wait.cause}"),
            when=_period_phrase(wait.period),
            votes=_votes_during_phrase(record, wait.period),
        )


def _was_checked_in(person: Person) -> bool:
    return person.attended or bool(person.stays_after_end)


def _too_late_grounds(record: SessionRecord) -> Iterator[Ground]:
    for person in (person for person in record.people.values() if person.stays_after_end):
        stays = person.stays_after_end
        at = stays[0].start
        who = _subject([person.name])
        if record.approval:
            yield ground("record.checked_in_after_end", at, who=who, time=clock_vi(at))
        else:
            when = join(map(_period_phrase, stays), ", ")
            yield ground("record.awaited_chair", at, who=who, time=clock_vi(at), when=when)


def _period_phrase(period: Period) -> str:
    begin = clock_vi(period.start)
    if duration([period]) < timedelta(minutes=1):
        return phrase("record.moment", length=rough_length(duration([period])), begin=begin)
    return phrase("record.period", begin=begin, end=clock_vi(period.end))


def _absence_grounds(record: SessionRecord) -> Iterator[Ground]:
    """Yields one point for each group of members who were away together.

    If there are many absences that missed no vote, a single point counts them.
    """
    yield from _recess_only_grounds(record)
    groups = _group_absences(record)
    harmless_groups = [group for group in groups if not group.absence.missed]
    if len(harmless_groups) > MAX_NAMED:
        count = sum(len(group.names) for group in harmless_groups)
        first_start = min(group.absence.period.start for group in harmless_groups)
        yield ground("record.other_absences", first_start, count=count)
        groups = [group for group in groups if group.absence.missed]
    for group in groups:
        yield _absence_ground(record, list(dict.fromkeys(group.names)), group.absence)


def _recess_only_grounds(record: SessionRecord) -> Iterator[Ground]:
    for person in record.attendees:
        if person.is_recess_only:
            yield ground(
                "record.absence",
                person.member.intervals[0].start,
                who=_subject([person.name]),
                what=phrase("record.recess_only"),
                reason="",
                missed="",
            )


def _group_absences(record: SessionRecord) -> list[_AbsenceGroup]:
    groups: dict[tuple[object, ...], _AbsenceGroup] = {}
    links = lost_links(record) if record.state.sites else []
    for person in record.partly_present:
        for absence in record.absences_to_note(person):
            if absence.cause in ("removed", "barred"):
                continue  # the findings on votes report removals
            if any(_is_stated_with_site(person, absence, link) for link in links):
                continue
            period = _due_period(record, absence)
            if _is_outside_work(record, period) and not absence.missed:
                continue
            minutes = _minute(absence.period.start), _minute(absence.period.end)
            cause = absence.cause, absence.follows_wait, absence.by_outage, absence.reason
            key = minutes, absence.lasting, cause, absence.missed
            group = groups.setdefault(key, _AbsenceGroup(absence, []))
            group.names.append(person.name)
    return list(groups.values())


def _is_stated_with_site(person: Person, absence: Absence, link: LostLink) -> bool:
    """Whether the point on a site's lost link says all that there is to say of an absence."""
    is_unexplained_loss = absence.cause == "disconnected" and not absence.reason
    return is_unexplained_loss and person.id in link.people and absence.period == link.period


def _minute(at: datetime) -> int:
    return int(at.timestamp()) // 60


def _subject(names: list[str]) -> str:
    if len(names) > MAX_NAMED:
        subject_key = "many"
    elif len(names) > 1:
        subject_key = "members"
    else:
        subject_key = "member"
    return phrase(f"record.{subject_key}", names=", ".join(names), count=len(names))


def _due_period(record: SessionRecord, absence: Absence) -> Period:
    """Returns the period of an absence. Nobody is late before the summoned time."""
    period = absence.period
    if absence.cause == "late" and period.start < record.state.starts_at < period.end:
        return Period(record.state.starts_at, period.end)
    return period


def _is_outside_work(record: SessionRecord, period: Period) -> bool:
    return bool(duration([period])) and not duration(within([period], record.working))


def _working_length(record: SessionRecord, period: Period) -> str:
    """Words the working time in a period, and calls it so if the clock shows more."""
    if _is_outside_work(record, period):
        return phrase("record.outside_work")
    length = rough_length(duration(within([period], record.working)))
    is_whole = length == rough_length(duration([period]))
    return length if is_whole else phrase("record.of_work", length=length)


def _absence_ground(record: SessionRecord, names: list[str], absence: Absence) -> Ground:
    period = _due_period(record, absence)
    key: str = absence.cause if period == absence.period else "after_summoned_time"
    if absence.follows_wait:
        key = "after_wait"
    length = _working_length(record, period)
    if absence.lasting and not _is_outside_work(record, period):
        length = phrase("record.last", length=length)
    votes = vote_names(record, absence.missed)
    what = phrase(f"record.{cause_key(record.state, key)}", length=length)
    return ground(
        "record.absence",
        absence.period.end if absence.cause == "late" else absence.period.start,
        who=_subject(names),
        what=phrase("record.cut_by_outage", what=what) if absence.by_outage else what,
        reason=absence.reason and f" (“{absence.reason}”)",
        missed=votes and phrase("record.missed", votes=votes),
    )


def record_facts(record: SessionRecord) -> list[Fact]:
    minimum_minutes = least_minutes(record.state.convened.kind, record.state.rules)
    session = WholeSession(record)
    length = phrase(
        "facts.minutes_of" if minimum_minutes else "session.minutes",
        n=session.minutes,
        least=minimum_minutes,
    )
    if not (minimum_minutes or session.working_minutes):
        length = rough_length(duration(record.working))
    if session.earlier:
        length = phrase("sittings.length", length=length, count=len(session.earlier) + 1)
    notes = [uncounted_text(session.minutes_without_quorum)]
    if session.is_short_by_outage(minimum_minutes):
        notes.append(phrase("facts.enough_with_outage"))
    return [
        Fact(phrase("facts.summons"), _summons(record)),
        Fact(phrase("facts.present"), _lowest_count(record)),
        Fact(phrase("facts.length"), join([length, *notes], "")),
        Fact(phrase("facts.sound"), _sound(record)),
    ]


def _summons(record: SessionRecord) -> str:
    state = record.state
    sent_at = max([state.convened_at, *(step.at for step in record.steps(events.Rescheduled))])
    notice = max(state.starts_at - sent_at, timedelta())
    permit = state.authorisation.number or phrase("facts.no_permit")
    permit = phrase("facts.not_required") if state.convened.one_room else permit
    return join([permit, phrase("facts.ahead", length=rough_length(notice))], "; ")


def _lowest_count(record: SessionRecord) -> str:
    if (count := record.lowest_count) is None:
        return phrase("facts.no_roll")
    key = "facts.lowest_outside_outages" if record.outages else "facts.lowest"
    return phrase(key, present=count.present, base=count.base, needed=count.needed)


def _sound(record: SessionRecord) -> str:
    if record.state.convened.one_room:
        return phrase("facts.not_required")
    # Before law 4, checkpoints do not say whether sound was being recorded.
    if not record.state.convened.under_law(4):
        return phrase("facts.not_logged")
    minutes, seconds = divmod(int(duration(record.recorded("sound")).total_seconds()), 60)
    return join([phrase("session.minutes", n=minutes), phrase("session.seconds", n=seconds)])
