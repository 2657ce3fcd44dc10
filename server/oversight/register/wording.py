"""Describes changes of a roster in words, for the register's page and for a verdict. Pure."""

from collections.abc import Iterable

from server.base.texts import say
from server.federation.committee.register_history import Change
from server.verify.log.amendments import STANDING_CHANGES

MAX_LISTED = 5


def describe_change(change: Change) -> str:
    """Describes a roster change in a phrase that never includes a phone number or address."""
    member, before = change.member, change.before or change.member
    old, new = before.standing.model_dump(), member.standing.model_dump()
    how = ", ".join(STANDING_CHANGES[name, new[name]] for name in new if old[name] != new[name])
    return say(f"register.change.{change.kind}", name=member.name, before=before.name, how=how)


def listed(parts: Iterable[str], sep: str = "; ") -> str:
    """Joins the first few distinct parts, and adds how many more there are."""
    unique = list(dict.fromkeys(parts))
    more = len(unique) - MAX_LISTED
    return sep.join(unique[:MAX_LISTED]) + (say("register.more", count=more) if more > 0 else "")
