"""The structured subject of a motion: whom it is about, what it proposes, and its ballot slip."""

from dataclasses import dataclass
from enum import StrEnum

from voting.decision import DecisionKind
from voting.paper import Slip
from voting.ruleset import RuleSet


class Purpose(StrEnum):
    # offices of the session
    BOARD = "board"
    PRESIDIUM = "presidium"
    SCRIBE = "scribe"
    # how another motion is voted
    NOMINATE = "nominate"
    WITHDRAW = "withdraw"
    SECOND_ROUND = "second_round"
    SECRET = "secret"
    # elections
    COMMITTEE = "committee"
    SECRETARY = "secretary"
    DEPUTY = "deputy"
    DELEGATES = "delegates"
    # members
    CLASSIFY = "classify"
    PROGRESS = "progress"
    STRIKE = "strike"
    REPRIMAND = "reprimand"
    WARNING = "warning"
    REMOVAL = "removal"  # from a post
    EXPULSION = "expulsion"


OFFICES = (Purpose.BOARD, Purpose.PRESIDIUM, Purpose.SCRIBE)
PROCEDURE = (Purpose.NOMINATE, Purpose.WITHDRAW, Purpose.SECOND_ROUND, Purpose.SECRET)
LEADERS = (Purpose.SECRETARY, Purpose.DEPUTY)
SEVERAL_SEATS = (Purpose.COMMITTEE, Purpose.DELEGATES)
ELECTIONS = (*SEVERAL_SEATS, *LEADERS)
OWN_POWERS = (Purpose.REPRIMAND, Purpose.WARNING)  # all the discipline that a cell itself decides
SANCTIONS = (*OWN_POWERS, Purpose.REMOVAL, Purpose.EXPULSION)
ABOUT_ONE = (*SANCTIONS, Purpose.STRIKE, Purpose.PROGRESS)  # a question about one member
_ONLY_PROPOSED = (Purpose.REMOVAL, Purpose.EXPULSION, Purpose.STRIKE)

KINDS: dict[Purpose, DecisionKind] = {
    **dict.fromkeys(OFFICES, DecisionKind.ELECT_PRESIDIUM),
    **dict.fromkeys(PROCEDURE, DecisionKind.ORDINARY),
    **dict.fromkeys(ELECTIONS, DecisionKind.ELECT_COMMITTEE),
    **dict.fromkeys((*OWN_POWERS, Purpose.REMOVAL), DecisionKind.DISCIPLINE),
    Purpose.CLASSIFY: DecisionKind.CLASSIFY_MEMBER,
    Purpose.PROGRESS: DecisionKind.RECOGNISE_PROGRESS,
    Purpose.STRIKE: DecisionKind.STRIKE_PROBATIONARY,
    Purpose.EXPULSION: DecisionKind.EXPULSION,
}
# Kinds of decision that cannot be proposed as free text.
ON_PAPER = frozenset(KINDS[purpose] for purpose in Purpose if purpose not in (*OFFICES, *PROCEDURE))


@dataclass(frozen=True, slots=True)
class Matter:
    """A motion's purpose and named people; `of` is the motion or earlier round it refers to."""

    purpose: Purpose
    names: tuple[str, ...] = ()
    seats: int = 0
    from_above: bool = False  # the fault was in a task that the upper committee gave
    of: str | None = None
    runoff: bool = False

    @property
    def proposes(self) -> bool:
        """Whether the upper committee decides, and the cell only asks it to."""
        return self.from_above or self.purpose in _ONLY_PROPOSED

    @property
    def slip(self) -> Slip:
        if self.purpose in ELECTIONS:
            return Slip("election", self.names, self.seats, self.runoff)
        return Slip("classes", self.names) if self.purpose is Purpose.CLASSIFY else Slip("question")


def list_sizes(election: Matter, rules: RuleSet) -> tuple[int, int | None]:
    """Returns the minimum and maximum number of candidates in an election (None: no limit)."""
    seats = election.seats
    if election.purpose in LEADERS or election.of is not None:
        return seats, None
    share = seats * rules.number("election.surplus_percent") // 100
    surplus = max(share, rules.number("election.surplus_always"))
    return seats + (election.purpose is Purpose.COMMITTEE), seats + surplus
