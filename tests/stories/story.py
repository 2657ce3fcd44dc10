"""What happened in one session. Times are seconds since the opening. Imports nothing of chibo."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, datetime, timedelta, timezone
from typing import Any

VIETNAM = timezone(timedelta(hours=7))
NEVER = 10**9


@dataclass
class Member:
    name: str
    standing: str = "official"  # or probationary, exempt, visitor, elsewhere
    place: str = "browser"  # or telephone, hall
    site: str = ""  # of a hall other than the main one
    came: int = NEVER
    excused: int = NEVER
    joined: bool = False  # the cell, after the summons was sent
    suspended: int = NEVER

    @property
    def in_hall(self) -> bool:
        return self.place == "hall"


@dataclass
class Guest:
    name: str
    kind: str  # an officer stays; a speaker is invited for one item
    came: int = NEVER
    words: str = ""
    left: int = NEVER  # for the waiting room
    gone: int = NEVER


@dataclass
class Absence:
    person: str
    # late, unreached, disconnected, on_hold, call_ended, left, permitted, removed or barred
    cause: str
    start: int
    end: int = NEVER

    def covers(self, person: str, at: int) -> bool:
        return self.person == person and self.start <= at < self.end


@dataclass
class Vote:
    motion: str
    item: str
    text: str
    start: int
    method: str = "open"  # or paper, box
    decision: str = (
        "ordinary"  # or part (of a draft), resolution, reprimand, board, procedure, election
    )
    item_id: str = ""  # which, unlike the label of an added item, is the same in every group
    points: tuple[str, ...] = ()  # of a draft that is put as a whole
    end: int = NEVER
    void: bool = False
    choices: dict[str, str] = field(default_factory=dict)
    seats: int = 0  # of an election
    invalid: int = 0  # papers
    marks: dict[str, int] = field(default_factory=dict)  # the votes of each candidate
    on_devices: set[str] = field(default_factory=set)  # who cast an open ballot on their own


@dataclass(frozen=True)
class PointTask:
    """The work that a point gives. Unless it is `stated`, only the table of tasks has its terms."""

    person: str
    due: date
    stated: bool = True


@dataclass
class Draft:
    """A draft resolution. `points` has the current words by the id of each point."""

    item: str
    title: str
    points: dict[str, str]
    version: int = 1
    adopted: bool = False
    withdrawn: bool = False
    open_amendment: tuple[str, str] | None = None  # its author and words
    tasks: dict[str, PointTask] = field(default_factory=dict)  # by the words of a point

    def __post_init__(self) -> None:
        self.circulated = dict(self.points)

    @property
    def point_tasks(self) -> dict[str, PointTask]:
        """The tasks that the current words give, by the id of their point."""
        points = self.points.items()
        return {point: self.tasks[words] for point, words in points if words in self.tasks}


@dataclass
class Change:
    """A proposal or a change to one point of a draft."""

    kind: str  # proposed, changed, put or deleted
    person: str  # who proposed it, asked for it or, without a request, made it
    place: str
    words: str
    replaced: str = ""
    fate: str = "stands"  # or open, taken, voted, set aside, withdrawn
    vote: Vote | None = None


@dataclass
class Round:
    groups: list[Story]  # the last sitting of each; one without acts has not met
    votes_added: bool  # a ruling allows it


@dataclass
class Act:
    """A command, or with `actor` "" something that no person commands."""

    at: int
    actor: str
    name: str
    body: dict[str, Any]


@dataclass
class Story:
    summoned: datetime
    opened: datetime
    members: dict[str, Member]
    agenda: list[str]
    earlier: Story | None = None  # the sitting that this one continues
    notice: timedelta = timedelta(days=5)
    one_room: bool = False  # everybody sits in the hall, and nothing is recorded
    ballots: str = ""  # how secret votes are held: on paper, or in a box
    departed: str = ""  # the name of a member who left the cell after the summons was sent
    round: Round | None = None  # if the members are one group of a larger cell
    group: int = 0  # their place among the round's groups
    papers: int = 0
    texts: int = 0  # of agenda items
    earlier_tasks: dict[str, bool] = field(default_factory=dict)  # whether each is done
    draft: Draft | None = None
    acts: list[Act] = field(default_factory=list)
    absences: list[Absence] = field(default_factory=list)
    votes: list[Vote] = field(default_factory=list)
    waits: list[Absence] = field(default_factory=list)  # the cause is call, page or recovery
    unreached: list[Absence] = field(default_factory=list)  # by the roll call, at a site
    recoveries: list[tuple[int, str]] = field(default_factory=list)  # of accounts
    outages: list[range] = field(default_factory=list)  # of the server
    recesses: list[range] = field(default_factory=list)
    site_outages: list[Absence] = field(default_factory=list)  # with the site as the person
    hall_outages: list[range] = field(default_factory=list)
    media: list[tuple[int, list[str]]] = field(default_factory=list)
    chairs: list[tuple[int, str]] = field(default_factory=lambda: [(0, "p01")])
    items: list[tuple[int, str]] = field(default_factory=list)
    postponed: list[str] = field(default_factory=list)
    presentations: list[tuple[str, str]] = field(default_factory=list)
    shown_papers: set[str] = field(default_factory=set)
    speeches: list[tuple[str, str]] = field(default_factory=list)
    opinions: list[tuple[int, str]] = field(default_factory=list)  # when who gave one
    amendments: list[tuple[str, str]] = field(default_factory=list)
    changes: list[Change] = field(default_factory=list)
    objections: list[tuple[str, str]] = field(default_factory=list)
    reservations: list[tuple[str, str]] = field(default_factory=list)
    tasks: list[tuple[str, str]] = field(default_factory=list)
    petitions: list[tuple[str, str]] = field(default_factory=list)
    withdrawn: list[str] = field(default_factory=list)  # words that were entered by mistake
    scored: int = NEVER
    guests: list[Guest] = field(default_factory=list)
    roll: int = NEVER
    reading: int = NEVER
    approval: int = NEVER
    end: int = NEVER
    ending: str = ""

    def time(self, second: int) -> datetime:
        return self.opened + timedelta(seconds=second)

    @property
    def in_round(self) -> bool:
        return self.round is not None

    @property
    def sittings(self) -> list[Story]:
        return [*(self.earlier.sittings if self.earlier else ()), self]

    @property
    def sites(self) -> list[str]:
        return sorted({member.site for member in self.members.values()} - {""})

    def name(self, person: str) -> str:
        """Returns a member's name, with the roster number if another has the same."""
        name = self.members[person].name
        shared = sum(member.name == name for member in self.members.values()) > 1
        return f"{name} (số {int(person[1:])})" if shared else name

    def at_place(self, place: str, people: Iterable[str]) -> list[str]:
        return [person for person in people if self.members[person].place == place]

    def present(self, at: int) -> list[str]:
        away = {a.person for a in self.absences if a.start <= at < a.end}
        return [p for p, member in self.members.items() if member.came <= at and p not in away]

    def voters(self, at: int) -> list[str]:
        """Returns the official members. An exempt one counts from coming until leaving."""
        departures = (a for a in self.absences if a.cause in ("left", "permitted"))
        left = {a.person for a in departures if a.start <= at < a.end}
        return [
            p
            for p, member in self.members.items()
            if (member.standing == "official" and at < member.suspended)
            or (member.standing == "exempt" and member.came <= at and p not in left)
        ]

    def voters_present(self, at: int) -> list[str]:
        return sorted(set(self.present(at)).intersection(self.voters(at)))

    def has_quorum(self, at: int) -> bool:
        return 2 * len(self.voters_present(at)) > len(self.voters(at))

    def electorate(self, vote: Vote) -> list[str]:
        """An election leaves out whoever is excused and has not come so far."""
        voters = {person: self.members[person] for person in self.voters(vote.start)}
        return [
            p for p, m in voters.items() if not (vote.seats and m.excused < vote.start < m.came)
        ]

    def base(self, vote: Vote) -> list[str]:
        """Returns those over whom a majority is computed: for a board, only those present."""
        is_board = vote.decision == "board"
        return self.voters_present(vote.start) if is_board else self.electorate(vote)

    def elected(self, vote: Vote) -> list[str]:
        """Seats go down the ranking to those with a majority, unless a tie does not fit in."""
        elected: list[str] = []
        for count in sorted(set(vote.marks.values()), reverse=True):
            level = [person for person in vote.marks if vote.marks[person] == count]
            if 2 * count <= len(self.base(vote)) or len(elected + level) > vote.seats:
                break
            elected += level
        return elected

    def tied(self, vote: Vote) -> list[str]:
        """Returns those who have a majority, and equal claims to the seats that remain."""
        elected = self.elected(vote)
        others = {person: count for person, count in vote.marks.items() if person not in elected}
        most = max(others.values(), default=0)
        if len(elected) == vote.seats or 2 * most <= len(self.base(vote)):
            return []
        return [person for person in others if others[person] == most]

    def passes(self, vote: Vote) -> bool:
        if vote.seats:
            return bool(self.elected(vote))
        return 2 * [*vote.choices.values()].count("approve") > len(self.base(vote))
