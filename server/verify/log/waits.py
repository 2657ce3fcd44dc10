"""The verifier's independent account of who asked to take part, and when."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any

from server.verify.chain import VerifiedEntry
from server.verify.log.laws import under_law
from server.verify.values import parse_log_time
from voting.kinds import ONE_ROOM

# A shorter visit is no attempt to attend, and a shorter outage keeps nobody out. After a restart,
# lost connections are logged within this time.
BRIEF = timedelta(minutes=2)
# A page or call that is lost this soon after a restart has not been heard since the outage.
LEASE = timedelta(seconds=15)


@dataclass(slots=True)
class _Attempt:
    """An unbroken time in which a member had a page open or a call."""

    since: datetime
    counts_if_brief: bool = False  # it was a call, or fell into a vote


@dataclass(slots=True)
class _Recovery:
    person: str
    since: datetime
    until: datetime


@dataclass(frozen=True, slots=True)
class Links:
    """Who has a page open or a call, and who is counted, from `at` on."""

    at: datetime
    connected: frozenset[str]
    callers: frozenset[str]
    present: frozenset[str]
    waiting: frozenset[str]  # to be checked in or admitted


@dataclass(slots=True)
class _Vote:
    base: frozenset[str]
    opened_at: datetime
    ended_at: datetime | None = None
    present: set[str] = field(default_factory=set)  # at any time while it was open
    waited: set[str] = field(default_factory=set)

    def pass_time(self, links: Links) -> None:
        self.present |= links.present
        # Whoever is outside the base missed the opening, and gets no ballot by coming later.
        self.waited |= links.waiting if links.at == self.opened_at else links.waiting & self.base


class Attempts:
    """Follows who asked to take part, until the approval of the minutes.

    The account begins at the summoned time, or at the opening if that is earlier.
    """

    def __init__(self, summons: Mapping[str, Any]) -> None:
        # Before law 5, a member who was never counted was absent like any other.
        self._applies = under_law(summons, 5) and summons["mode"] != ONE_ROOM
        self._starts_at: str = summons["starts_at"]
        self._began_at: datetime | None = None  # known from the opening on
        self._opened_at: datetime | None = None
        self._outages: list[tuple[datetime, datetime]] = []
        self._before_opening: list[Links] = []
        self._links: Links | None = None  # after the last entry, from the opening on
        self._linked_since: dict[str, datetime] = {}  # of those with a page or a call
        self._lost_links: dict[str, tuple[datetime, datetime]] = {}  # the last of each other member
        self._recoveries: list[_Recovery] = []
        self._recoveries_seq = 0  # the last entry that they include
        self._vote: _Vote | None = None  # the last one that was opened
        self._running: dict[str, _Attempt] = {}
        self._finished: set[str] = set()
        self._at_approval: set[str] = set()
        self._approved_at: datetime | None = None

    @property
    def members(self) -> set[str]:
        """Those who called, awaited a recovery, or had a page open for long, in a vote or now."""
        if self._approved_at is not None:  # a recovery may be logged long after it began
            return self._at_approval | self._recovering()
        return self._finished | self._running.keys() | self._recovering()

    @property
    def are_unknown(self) -> bool:
        """Whether the server was down between the summoned time and the approval of the minutes."""
        if self._opened_at is None:
            return False
        starts_at = parse_log_time(self._starts_at)
        return any(
            until - max(since, starts_at) >= BRIEF
            for since, until in self._outages
            if self._approved_at is None or since < self._approved_at
        )

    @property
    def unlinked_since_outage(self) -> set[str]:
        """Those whose page or call an outage cut since the account began, and who have no other."""
        return {
            person
            for person, (linked_at, lost_at) in self._lost_links.items()
            for since, until in self._outages
            if self._began_at is not None and self._began_at < until
            if linked_at <= since <= lost_at < until + LEASE
        }

    def awaiting_recovery(self, at: datetime) -> set[str]:
        return {row.person for row in self._recoveries if row.since <= at < row.until}

    def waited_in_vote(self) -> set[str]:
        """Returns those who waited in the vote that has just ended, and were never present."""
        vote = self._vote
        if vote is None or vote.ended_at is None:
            return set()
        recovering = {
            row.person
            for row in self._recoveries
            if row.since < vote.ended_at and vote.opened_at < row.until
        }
        return (vote.waited | (recovering & vote.base)) - vote.present

    def read_recoveries(self, log: Sequence[VerifiedEntry]) -> None:
        """Reads ahead, because a wait may be logged after a vote that it fell into."""
        for entry in log if self._applies else ():
            self._follow_recoveries(entry)

    def follow(self, entry: VerifiedEntry, links: Links) -> None:
        """Takes in an entry, and the links after it."""
        if not self._applies:
            return
        self._follow_recoveries(entry)
        self._follow_links(links)
        if entry.type == "rescheduled" and entry.data:
            self._starts_at = entry.data["starts_at"]
        elif entry.type == "server-restarted" and entry.data:
            self._add_outage(parse_log_time(entry.data["since"]), entry.time)
        elif entry.type == "opened":
            self._opened_at = entry.time
            self._begin(min(parse_log_time(self._starts_at), entry.time))
        if self._began_at is None:
            self._before_opening.append(links)
            return
        self._change(links)
        self._follow_votes(entry)
        if entry.type == "minutes-agreed":
            self._at_approval = self.members
            self._approved_at = entry.time
        elif entry.type in ("minutes-read", "item-reopened"):
            self._approved_at = None

    def _follow_links(self, links: Links) -> None:
        linked_members = links.connected | links.callers
        for person in self._linked_since.keys() - linked_members:
            self._lost_links[person] = (self._linked_since.pop(person), links.at)
        for person in linked_members - self._linked_since.keys():
            self._linked_since[person] = links.at
            self._lost_links.pop(person, None)

    def _add_outage(self, since: datetime, until: datetime) -> None:
        if self._outages and since <= self._outages[-1][1]:  # the earlier outage goes on
            since, _ = self._outages.pop()
        self._outages.append((since, until))

    def _begin(self, began_at: datetime) -> None:
        """Goes through the entries before the opening, which has fixed the summoned time."""
        self._began_at = began_at
        for links in self._before_opening:
            self._change(replace(links, at=max(links.at, began_at)))

    def _change(self, links: Links) -> None:
        if self._links is not None and self._links.at < links.at:
            self._pass_time(self._links)
        self._links = links

    def _follow_votes(self, entry: VerifiedEntry) -> None:
        if entry.type == "vote-opened" and entry.data:
            self._vote = _Vote(frozenset(entry.data["base"]), entry.time)
        elif entry.type in ("vote-closed", "vote-voided") and self._vote:
            self._vote.ended_at = self._vote.ended_at or entry.time

    def _follow_recoveries(self, entry: VerifiedEntry) -> None:
        if entry.seq <= self._recoveries_seq:
            return
        self._recoveries_seq = entry.seq
        if entry.type == "recovery-awaited" and entry.data:
            since = parse_log_time(entry.data["since"])
            until = parse_log_time(entry.data["until"])
            self._recoveries.append(_Recovery(entry.data["person"], since, until))
        elif entry.type == "account-recovered" and entry.data:
            approved_at = parse_log_time(entry.data["at"])
            for recovery in self._recoveries:
                if recovery.person == entry.data["person"] and recovery.since <= approved_at:
                    recovery.until = min(recovery.until, approved_at)

    def _recovering(self) -> set[str]:
        """Those who awaited a recovery at some time since the account began."""
        if self._began_at is None or self._links is None:
            return set()
        end = self._approved_at or self._links.at
        return {
            recovery.person
            for recovery in self._recoveries
            if max(recovery.since, self._began_at) < min(recovery.until, end)
        }

    def _pass_time(self, links: Links) -> None:
        """Accounts for the time from the previous entry on, in which nothing changed."""
        vote = self._vote
        if vote and vote.ended_at is None:
            vote.pass_time(links)
        is_in_vote = vote is not None and vote.ended_at in (None, links.at)
        asking_members = links.connected | links.callers
        for person in self._running.keys() - asking_members:
            attempt = self._running.pop(person)
            if attempt.counts_if_brief or links.at - attempt.since >= BRIEF:
                self._finished.add(person)
        for person in asking_members:
            attempt = self._running.setdefault(person, _Attempt(links.at))
            attempt.counts_if_brief |= is_in_vote or person in links.callers
