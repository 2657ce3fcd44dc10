"""Compares two rosters of one cell."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from server.session.log.events import RosterLine

# The fields of a roster row that determine whether a member counts and votes.
COUNTED_FIELDS = ("official", "exempt", "suspended", "prosecuted", "temporary")


@dataclass(frozen=True, slots=True)
class RosterChanges:
    """The names of members who left, joined or changed status between two rosters."""

    gone: tuple[str, ...]
    new: tuple[str, ...]
    other: tuple[str, ...]  # whose status changed


def compare_rosters(
    before: Iterable[RosterLine],
    after: Iterable[RosterLine],
    fields: Sequence[str] = COUNTED_FIELDS,
) -> RosterChanges:
    then, now = ({line.member_id: line for line in lines} for lines in (before, after))
    return RosterChanges(
        tuple(line.name for member, line in then.items() if member not in now),
        tuple(line.name for member, line in now.items() if member not in then),
        tuple(
            line.name
            for member, line in now.items()
            if member in then and any(getattr(then[member], f) != getattr(line, f) for f in fields)
        ),
    )
