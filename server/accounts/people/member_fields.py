"""Validates the fields of a member, and describes changes to them for the audit log."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from server.accounts.people import effective_days
from server.accounts.people.models import REQUEST_FIELDS, MemberBody
from server.accounts.people.party_dates import RECORD_FIELDS
from server.base.errors import BadInput
from server.base.names import (
    normalise_name,
    normalise_phone,
    pasted_mail_address,
)
from server.base.settings.messages import mail_address
from server.base.texts import say
from server.base.user_text import one_line, shorten
from server.store.caller import Actor
from server.store.tables.people import MemberRow

_AUDITED = ("kind", "exempt", "suspended", "detained", "temporary", "circumstance", "left_at")
MAX_HONOUR_LENGTH = 80


def validated_values(actor: Actor, body: MemberBody, present: str) -> dict[str, Any]:
    """Validates and normalises a member's fields. The `present` phone passes even if invalid."""
    name = normalise_name(body.name)
    phone = normalise_phone(body.phone)
    if (typed := "".join(body.phone.split())) in ("", present):
        phone = typed
    if name is None:
        raise BadInput("bad_name", name=shorten(body.name, 80))
    if phone is None:
        raise BadInput("bad_phone", phone=shorten(body.phone, 30))
    honour = one_line(body.honour)
    if len(honour) > MAX_HONOUR_LENGTH:
        raise BadInput("honour_too_long")
    if body.left_at is not None and body.left_at > actor.today:
        raise BadInput("left_in_future")
    values = body.model_dump(exclude={*REQUEST_FIELDS, *RECORD_FIELDS}) | {
        "name": name,
        "phone": phone,
        "honour": honour,
    }
    if body.email is None:
        del values["email"]
    elif body.email.strip():
        values["email"] = mail_address(pasted_mail_address(body.email))
        if values["email"] is None:
            raise BadInput("bad_email", email=shorten(body.email.strip(), 80))
    if body.left_at is None:
        values["left_reason"] = "transferred"
    elif body.left_reason is None:
        del values["left_reason"]
    return values | {"circumstance": body.circumstance.value}


def describe_effective_day(body: MemberBody, values: Mapping[str, Any]) -> str:
    """Describes an explicit effective day for the audit log."""
    if body.effective_on is None:
        return ""
    return "; " + say(
        "standing_change.since", day=effective_days.audited_day(body.effective_on, values)
    )


def describe_changes(before: MemberRow, changed: Mapping[str, Any]) -> str:
    """Describes changed fields, omitting personal values such as the phone."""
    parts = []
    for name, value in changed.items():
        label = say(f"member_field.{name}")
        value_texts = (
            [_format_value(name, v) for v in (getattr(before, name), value)]
            if name in (*_AUDITED, "left_reason")
            else []
        )
        parts.append(f"{label} {' → '.join(value_texts)}".strip())
    return "; ".join(parts)


def _format_value(name: str, value: Any) -> str:
    match value:
        case None:
            return say("value.empty")
        case bool():
            return say("value.yes" if value else "value.no")
        case date():
            return f"{value:%d/%m/%Y}"
        case _:
            return say(f"{name}.{value}")
