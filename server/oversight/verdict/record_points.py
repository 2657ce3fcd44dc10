"""The points and facts that the verdict takes from the record of a session. Pure."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import datetime, timedelta

from server.session.log import events
from server.session.log.state import ItemStage
from server.session.minutes.current.sentences import vote_names
from server.session.record.people import Absence
from server.session.record.periods import Period, duration, within, without
from server.session.record.record import SessionRecord
from server.verify.answers import Fact, Ground, ground
from server.verify.catalogue import phrase
from server.verify.verdict.lawful import rough_length
from voting.kinds import least_minutes
from voting.translatable import join

MAX_NAMED = 4  # members in one point, and points on absences that cost no ballot


def record_grounds(record: SessionRecord) -> Iterator[Ground]:
    state = record.state
    end = record.ended_at
    yield from _absences(record)
    gaps = [Period(gap.start, gap.end or end) for gap in state.recorder.gaps]
    for key, periods in (
        ("record.server_down", record.outages),
        ("record.rejoining", record.rejoining),
        ("record.no_quorum", record.quorum_lost),
        ("record.hall_lost", record.hall_outages),
        ("record.idle", record.idle),
        ("record.outage", within(gaps, [Period(record.opened_at, end)])),
    ):
        for period in periods:
            length = rough_length(duration([period]))
            yield ground(key, period.start, length=length, votes=_during(record, period))
    if state.convened.under_law(4) and (lacking := record.unrecorded_votes):
        at = record.votes[lacking[0]].period.start
        yield ground("record.vote_unrecorded", at, votes=vote_names(record, lacking))
    silent = without(record.recorded("picture"), record.recorded("sound"))
    if 2 * duration(silent) > duration(record.working):
        yield ground("record.little_sound", silent[0].start)
    for person, wrong in state.struck:
        if votes := _during(record, Period(wrong.start, wrong.end or end)):
            yield ground("record.roll_corrected", wrong.end, name=state.name(person), votes=votes)
    postponed = {getattr(s.event, "item", ""): s.at for s in record.steps(events.ItemPostponed)}
    for key, at in postponed.items():
        if (item := state.items[key]).stage is ItemStage.POSTPONED:
            yield ground("record.postponed", at, item=item.label, reason=item.postponed_why)


def _during(record: SessionRecord, period: Period) -> str:
    motions = [vote.motion.id for vote in record.votes_during(period)]
    return phrase("record.during", votes=vote_names(record, motions)) if motions else ""


def _absences(record: SessionRecord) -> Iterator[Ground]:
    """Members who were away together share a point. Removals are among the findings on votes."""
    groups = defaultdict[tuple[object, ...], list[tuple[str, Absence]]](list)
    for person in record.partly_present:
        for away in filter(record.before_approval, person.absences):
            if away.cause not in ("removed", "barred"):
                when = _minute(away.period.start), _minute(away.period.end), away.lasting
                groups[when, away.cause, away.reason, away.missed].append((person.name, away))
    harmless = [group for group in groups.values() if not group[0][1].missed]
    summed = harmless if len(harmless) > MAX_NAMED else []
    if summed:
        count = sum(map(len, summed))
        first = min(group[0][1].period.start for group in summed)
        yield ground("record.other_absences", first, count=count)
    for group in groups.values():
        if group not in summed:
            yield _absence(record, list(dict(group)), group[0][1])


def _minute(at: datetime) -> int:
    return int(at.timestamp()) // 60


def _absence(record: SessionRecord, names: list[str], away: Absence) -> Ground:
    who = "many" if len(names) > MAX_NAMED else "members" if names[1:] else "member"
    length = rough_length(duration([away.period]))
    length = phrase("record.last", length=length) if away.lasting else length
    votes = vote_names(record, away.missed)
    return ground(
        "record.absence",
        away.period.end if away.cause == "late" else away.period.start,
        who=phrase(f"record.{who}", names=", ".join(names), count=len(names)),
        what=phrase(f"record.{away.cause}", length=length),
        reason=away.reason and f" (“{away.reason}”)",
        missed=votes and phrase("record.missed", votes=votes),
    )


def record_facts(record: SessionRecord) -> list[Fact]:
    least = least_minutes(record.state.convened.kind, record.state.rules)
    length = phrase(
        "facts.minutes_of" if least else "session.minutes", n=record.minutes, least=least
    )
    if not (least or record.minutes):
        length = rough_length(duration(record.working))
    return [
        Fact(phrase("facts.summons"), _summons(record)),
        Fact(phrase("facts.present"), _lowest_count(record)),
        Fact(phrase("facts.length"), length),
        Fact(phrase("facts.sound"), _sound(record)),
    ]


def _summons(record: SessionRecord) -> str:
    state = record.state
    sent = max([state.convened_at, *(step.at for step in record.steps(events.Rescheduled))])
    ahead = max(min(state.starts_at, record.opened_at) - sent, timedelta())
    permit = state.authorisation.number or phrase("facts.no_permit")
    permit = phrase("facts.not_required") if state.convened.one_room else permit
    return join([permit, phrase("facts.ahead", length=rough_length(ahead))], "; ")


def _lowest_count(record: SessionRecord) -> str:
    if (count := record.lowest_count) is None:
        return phrase("facts.no_roll")
    key = "facts.lowest_outside_outages" if record.outages else "facts.lowest"
    return phrase(key, present=count.present, base=count.base, needed=count.needed)


def _sound(record: SessionRecord) -> str:
    if record.state.convened.one_room:
        return phrase("facts.not_required")
    if not record.state.convened.under_law(4):
        return phrase("facts.not_logged")
    minutes, seconds = divmod(int(duration(record.recorded("sound")).total_seconds()), 60)
    return join([phrase("session.minutes", n=minutes), phrase("session.seconds", n=seconds)])
