"""A member's admission dates and transfer destination, which only cell leaders see."""

from calendar import monthrange
from datetime import date
from typing import Any

from server.accounts.people.models import MemberBody
from server.base.errors import BadInput
from server.base.user_text import one_line
from server.store.tables.people import MemberRow
from voting.rules import rules_at
from voting.rules_roster import SINCE

RECORD_FIELDS = ("admitted_on", "official_on", "transferred_to")
PARTY_FOUNDED = date(1930, 2, 3)
MAX_DESTINATION = 160


def months_after(day: date, months: int) -> date:
    """Adds months to a date, clamping to the last day of a shorter month."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def probation_ends(member: MemberRow) -> date | None:
    """Returns the day probation ends, or None for an official member or unknown admission."""
    if member.kind != "probationary" or member.admitted_on is None:
        return None
    rules = rules_at(max(member.admitted_on, SINCE))
    return months_after(member.admitted_on, rules.number("probation.months"))


def next_anniversary(member: MemberRow, today: date) -> tuple[date, int] | None:
    """Returns an official member's next anniversary of admission, and their Party age then."""
    if member.kind != "official" or member.admitted_on is None:
        return None
    years = max(1, today.year - member.admitted_on.year)
    if months_after(member.admitted_on, 12 * years) < today:
        years += 1
    return months_after(member.admitted_on, 12 * years), years


def record_values(
    body: MemberBody, before: MemberRow | None, today: date, *, may_empty: bool
) -> dict[str, Any]:
    """Validates and returns a member's admission dates and transfer destination for storing.

    Omitted fields stay unchanged. Without `may_empty` the caller cannot see the stored values, so
    empty fields stay unchanged too, and no error depends on a stored date, which would reveal it.
    """
    values = _merge_with_stored(body, before, may_empty=may_empty)
    admitted_on = values["admitted_on"]
    official_on = values["official_on"]
    if any(day and not PARTY_FOUNDED <= day <= today for day in (admitted_on, official_on)):
        raise BadInput("party_date_unfit")
    if admitted_on and official_on and official_on < admitted_on:
        if may_empty or before is None or (body.admitted_on and body.official_on):
            raise BadInput("official_before_admitted")
        values |= {"admitted_on": before.admitted_on, "official_on": before.official_on}
    if len(values["transferred_to"]) > MAX_DESTINATION:
        raise BadInput("destination_too_long", most=MAX_DESTINATION)
    return values


def _merge_with_stored(
    body: MemberBody, before: MemberRow | None, *, may_empty: bool
) -> dict[str, Any]:
    """Applies the request to the stored values, and clears those that no longer apply."""
    values = {name: getattr(before or body, name) for name in RECORD_FIELDS}
    for name in body.model_fields_set & values.keys():
        if may_empty or getattr(body, name):
            values[name] = getattr(body, name)
    if body.kind != "official" and may_empty:
        values["official_on"] = None
    reason = body.left_reason or (before.left_reason if before else "transferred")
    is_transferred = body.left_at is not None and reason == "transferred"
    values["transferred_to"] = one_line(values["transferred_to"]) if is_transferred else ""
    return values
