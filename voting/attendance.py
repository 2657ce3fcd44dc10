"""The attendance figure of a session, as every screen of the upper committee shows it."""

from collections.abc import Iterable
from dataclasses import dataclass

from voting.electorate import MemberStanding


@dataclass(frozen=True, slots=True)
class Attendee:
    """A person on a session's roster. `attended` means present at any time."""

    standing: MemberStanding
    attended: bool
    barred: bool

    @property
    def expected(self) -> bool:
        """Whether this is one of the cell's own members, who came or had to come."""
        excused = self.standing.exempt or self.standing.temporary_elsewhere or self.barred
        return not self.standing.temporary_here and (self.attended or not excused)


def attendance_figure(roster: Iterable[Attendee]) -> tuple[int, int]:
    """Returns how many members attended and how many were expected, probationary ones included.

    The quorum is another count: it takes only voters, at one moment.
    """
    expected = [member for member in roster if member.expected]
    return sum(member.attended for member in expected), len(expected)
