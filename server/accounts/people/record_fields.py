"""The fields of a member that only the cell's leaders see: dates, and a transfer's destination."""

from datetime import date
from typing import Any

from server.accounts.people.models import MemberBody
from server.base.errors import BadInput
from server.base.user_text import one_line
from server.store.tables.people import MemberRow

RECORD_FIELDS = ("admitted_on", "official_on", "transferred_to")
PARTY_FOUNDED = date(1930, 2, 3)
MAX_DESTINATION = 160


def record_values(
    body: MemberBody, before: MemberRow | None, today: date, *, may_empty: bool
) -> dict[str, Any]:
    """Validates and returns the leaders-only fields to store. Omitted ones stay unchanged.

    Without `may_empty` an empty value counts as left out: its sender was not shown the stored one.
    Nor is that sender refused because of a stored date, which a few tries would then reveal.
    """
    values = {name: getattr(before or body, name) for name in RECORD_FIELDS}
    for name in body.model_fields_set & values.keys():
        if may_empty or getattr(body, name):
            values[name] = getattr(body, name)
    if body.kind != "official" and may_empty:
        values["official_on"] = None
    reason = body.left_reason or (before.left_reason if before else "transferred")
    transferred = body.left_at is not None and reason == "transferred"
    values["transferred_to"] = one_line(values["transferred_to"]) if transferred else ""
    admitted, official = values["admitted_on"], values["official_on"]
    if any(day and not PARTY_FOUNDED <= day <= today for day in (admitted, official)):
        raise BadInput("party_date_unfit")
    if admitted and official and official < admitted:
        if may_empty or before is None or (body.admitted_on and body.official_on):
            raise BadInput("official_before_admitted")
        values |= {"admitted_on": before.admitted_on, "official_on": before.official_on}
    if len(values["transferred_to"]) > MAX_DESTINATION:
        raise BadInput("destination_too_long", most=MAX_DESTINATION)
    return values
