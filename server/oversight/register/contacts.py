"""Finds numbers and addresses that a cell gave for more than one member. Pure."""

from collections import defaultdict
from collections.abc import Iterable

from server.base.names import normalise_phone
from server.federation.protocol.register import RosterMember

GMAIL = ("gmail.com", "googlemail.com")


def sharing_members(members: Iterable[RosterMember]) -> list[list[RosterMember]]:
    """Returns the groups of members who share a phone number or mailbox, largest first."""
    reached = defaultdict[str, list[RosterMember]](list)
    for member in members:
        if member.phone:
            reached[normalise_phone(member.phone) or member.phone].append(member)
        if member.email:
            reached[_mailbox(member.email)].append(member)
    groups = {tuple(row.id for row in group): group for group in reached.values() if group[1:]}
    return sorted(groups.values(), key=len, reverse=True)


def _mailbox(address: str) -> str:
    """Normalises an e-mail address by dropping any `+tag` and, for Gmail, the dots."""
    name, _, host = address.casefold().rpartition("@")
    name = name.partition("+")[0]
    return f"{name.replace('.', '')}@{GMAIL[0]}" if host in GMAIL else f"{name}@{host}"
