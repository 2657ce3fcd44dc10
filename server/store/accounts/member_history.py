"""A member's standing over time, and a cell's roster on a day. Pure.

Every figure about the past reads `roster_on`. Days are Vietnam's calendar days.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date

from server.base.timeline import Period, Timeline
from server.store.tables.people import DatedField, MemberRow

# The values of `membership`. After a departure, the value is its reason.
NOT_YET = "not_yet"
MEMBER = "member"


@dataclass(frozen=True, slots=True)
class DatedStanding:
    """The standing of a member who is on the roster on some day."""

    kind: str
    temporary: str
    exempt: bool
    suspended: bool
    detained: bool

    @property
    def is_own(self) -> bool:
        """Whether the member counts in this cell's numbers. A guest counts in the home cell."""
        return self.temporary != "here"


@dataclass(frozen=True, slots=True)
class MemberHistory:
    member: MemberRow  # as of today
    ended: Mapping[DatedField, tuple[Period, ...]]

    def stored(self, field: DatedField) -> Timeline:
        """Returns a field's timeline without the days that the member's own row holds."""
        value = MEMBER if field == "membership" else getattr(self.member, field)
        current = ("yes" if value else "no") if isinstance(value, bool) else value
        return Timeline(self.ended.get(field, ()), current)

    def timeline(self, field: DatedField) -> Timeline:
        """Returns a field's timeline, including `left_at` and `official_on`."""
        member = self.member
        stored = self.stored(field)
        if field == "membership" and member.left_at:
            return stored.changed(member.left_reason, member.left_at)
        if field == "kind" and member.kind == "official" and member.official_on:
            probation = Timeline(stored.ended[:-1], "probationary")
            return probation.changed("official", member.official_on)
        return stored

    def on(self, day: date) -> DatedStanding | None:
        """Returns the standing at the end of that day, or None if not on the roster."""
        membership = self.timeline("membership")
        admitted = self.member.admitted_on
        if membership.on(day) != MEMBER:
            return None
        # A stay that ended before the admission belongs to an earlier Party membership.
        if admitted and day < admitted and not any(day < d <= admitted for d in membership.days):
            return None
        return DatedStanding(
            kind=self.timeline("kind").on(day),
            temporary=self.timeline("temporary").on(day),
            exempt=self.timeline("exempt").on(day) == "yes",
            suspended=self.timeline("suspended").on(day) == "yes",
            detained=self.timeline("detained").on(day) == "yes",
        )


def roster_on(histories: Iterable[MemberHistory], day: date) -> dict[str, DatedStanding]:
    """Returns who was on the roster at the end of that day, guests included, by member id."""
    return {history.member.id: standing for history in histories if (standing := history.on(day))}
