"""The days on which a member's standing changed: lists, validates and corrects them."""

from collections.abc import Iterator, Mapping
from dataclasses import asdict
from datetime import date
from typing import Any, get_args

from server.accounts.people.models import EffectiveDayBody, StandingChange
from server.accounts.people.party_dates import PARTY_FOUNDED
from server.base.errors import BadInput, Conflict
from server.base.texts import say
from server.base.timeline import Period, Timeline
from server.store.accounts import accounts, member_periods, people
from server.store.accounts.member_history import NOT_YET, MemberHistory
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.people import DatedField, MemberRow

# The value before a field's first change.
_INITIAL: dict[DatedField, str] = {
    "membership": NOT_YET,
    "kind": "probationary",
    "temporary": "none",
    "exempt": "no",
    "suspended": "no",
    "detained": "no",
}


def standing_changes(history: MemberHistory) -> list[StandingChange]:
    """Lists the changes, newest first. Omits those that `left_at` and `official_on` show."""
    changes = [change for field in get_args(DatedField) for change in _changes(history, field)]
    return sorted(changes, key=lambda change: change.day or date.min)[::-1]


def _changes(history: MemberHistory, field: DatedField) -> Iterator[StandingChange]:
    timeline = history.stored(field)
    member = history.member
    days: list[date | None] = [*timeline.days]
    if field == "kind" and member.kind == "official" and member.official_on:
        days = days[:-1]
    if field != "kind" and timeline.on(date.min) != _INITIAL[field]:
        days.insert(0, None)
    for previous, day in zip([None, *days], days, strict=False):
        title = say(f"standing_change.{field}.{timeline.on(day or date.min)}")
        yield StandingChange(field=field, title=title, day=day, previous=previous)


def require_between(day: date, first: date | None, last: date) -> None:
    """Raises BadInput unless an effective day is in this range, both ends included."""
    if day < PARTY_FOUNDED or day > last:
        raise BadInput("effective_day_unfit", last=f"{last:%d/%m/%Y}")
    if first and day < first:
        raise BadInput("effective_day_early", first=f"{first:%d/%m/%Y}")


def require_after_last_change(
    conn: Connection, actor: Actor, member_id: str, values: Mapping[str, Any], day: date
) -> None:
    """Raises BadInput if these values, effective from `day`, would overwrite a later change."""
    history = member_periods.history_of(conn, member_id)
    # Not `official_on`: the refusal would show it to an administrator.
    timelines = (
        history.stored(field) if field == "kind" else history.timeline(field)
        for field in member_periods.dated_changes(history, values)
    )
    last = max((changed for timeline in timelines for changed in timeline.days), default=None)
    require_between(day, last, actor.today)


def correct_day(conn: Connection, actor: Actor, member: MemberRow, body: EffectiveDayBody) -> None:
    """Moves one change to another day, and audits it. The caller has locked the cell."""
    history = member_periods.history_of(conn, member.id)
    field = body.field
    change = next((row for row in _changes(history, field) if row.day == body.before), None)
    if change is None:
        raise Conflict("effective_day_changed")
    if body.day == body.before:
        return
    timeline = history.stored(field)
    if body.day:
        later_days = [day for day in timeline.days if day > (body.before or date.min)]
        left_at = history.member.left_at if field == "membership" else None
        require_between(body.day, change.previous, min([*later_days, left_at or actor.today]))
    elif change.previous:
        raise BadInput("effective_day_early", first=f"{change.previous:%d/%m/%Y}")
    if body.before is None:
        timeline = Timeline((Period(_INITIAL[field], date.min), *timeline.ended), timeline.current)
    moved_timeline = timeline.moved(body.before or date.min, body.day)
    member_periods.put_timeline(conn, member.id, field, moved_timeline)
    people.record_suspensions(conn, member.id, [field], actor.now)
    days = " → ".join(audited_day(day, asdict(member)) for day in (body.before, body.day))
    cell = accounts.cell_name(conn, member.cell_id)
    subject = say("standing_change.corrected", title=change.title, days=days)
    actor.audit(conn, "member.change", f"{member.name} ({cell}): {subject}", member.named_account)


def audited_day(day: date | None, member: Mapping[str, Any]) -> str:
    """Formats a day for the audit log. Only names a Party date, which administrators cannot see."""
    if day is None:
        return say("value.empty")
    for name in ("admitted_on", "official_on"):
        if day == member[name]:
            return say(f"member_field.{name}")
    return f"{day:%d/%m/%Y}"
