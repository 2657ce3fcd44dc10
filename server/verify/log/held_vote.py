"""One vote as read from a log, and what could have changed its result."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal

from server.verify.chain import VerifiedEntry
from server.verify.log.laws import under_law
from server.verify.log.sites import Sites
from voting.ballot import Choice
from voting.electorate import Base
from voting.tally import Origin, Tally, Vote, tally
from voting.threshold import Threshold

TITLE_LENGTH = 80
Data = Mapping[str, Any]


def short_title(text: object) -> str:
    line = " ".join(str(text).split())
    if isinstance(text, str) and text == line:
        line = text  # a sentence of ours keeps its translation
    return line if len(line) <= TITLE_LENGTH else line[: TITLE_LENGTH - 1].rstrip() + "…"


@dataclass(frozen=True, slots=True)
class Cast:
    """A member's vote: signed by a device `key`, keyed in during a call, or a raised hand."""

    choice: Choice
    seq: int
    key: str = ""
    new_key: bool = False  # certified after the vote opened
    by_telephone: bool = False

    @property
    def by_hand(self) -> bool:
        return not (self.key or self.by_telephone)


@dataclass(slots=True)
class HeldVote:
    """One vote as read from the log. Its sets of people are as of the end of voting."""

    proposal: Data
    opening: VerifiedEntry
    base: Base
    threshold: Threshold
    secret: bool
    last: VerifiedEntry  # its announcement or voiding, if it has one
    terms: Data  # of the session
    state: Literal["open", "closed", "announced", "voided"] = "open"
    casts: dict[str, list[Cast]] = field(default_factory=dict)
    sheet: Data = field(default_factory=dict)  # of a secret vote, once it is counted
    box_voters: set[str] = field(default_factory=set)
    box_new_keys: set[str] = field(default_factory=set)  # whose last ballot a new key signed
    # Those who signed a ballot with a key that was certified after their account's recovery.
    recovered_voters: set[str] = field(default_factory=set)
    opened_by: list[str] = field(default_factory=list)  # the counters who opened its box
    secret_in_favour: int | None = None  # of a single question, once it is counted
    for_names: Sequence[int] = ()  # of an election, once it is counted; the highest first
    there: frozenset[str] = frozenset()  # present, or cut off
    cut_off: frozenset[str] = frozenset()  # of those there, at any time while it was open
    in_room: frozenset[str] = frozenset()
    in_room_at_opening: frozenset[str] = frozenset()  # from law 5 on
    online: frozenset[str] = frozenset()  # of those there, whoever sits in no room
    sites: Sites = field(default_factory=Sites)
    put_out: frozenset[str] = frozenset()  # removed by the chair, or noted as barred
    here: frozenset[str] = frozenset()  # present
    here_at_opening: frozenset[str] = frozenset()
    trying_at_opening: frozenset[str] = frozenset()  # to attend, whether present or not
    callers: frozenset[str] = frozenset()  # present only by telephone at the opening
    callers_kept_out: frozenset[str] = frozenset()  # by the chair, at the opening or the end
    turned_away_earlier: frozenset[str] = frozenset()  # of those, whoever had no call during it
    callers_barred: frozenset[str] = frozenset()  # on hold for a barred matter, at the end
    came: frozenset[str] = frozenset()  # present at any time so far
    # Noted by another as gone just before or during the vote, or connected and not checked in.
    marked_away: frozenset[str] = frozenset()
    why_gone: Mapping[str, str] = field(default_factory=dict)  # the noted reason, by member
    lasted: timedelta = timedelta(0)
    # Since when each member who is present has been able to vote without a break.
    linked_since: dict[str, datetime] = field(default_factory=dict)
    # Without a link at the end, back or come too late, or noticed as cut off just afterwards.
    hindered: frozenset[str] = frozenset()
    not_checked_in: frozenset[str] = frozenset()  # connected at the end, and never yet present
    stopped_waiting: frozenset[str] = frozenset()  # before the end, and never present in it
    missed_by_roll: frozenset[str] = frozenset()  # marked only afterwards as there all along
    noted_gone_later: frozenset[str] = frozenset()  # their lost link was since noted as leaving
    not_yet_due: frozenset[str] = frozenset()  # not come or excused, before the summoned time

    @property
    def title(self) -> str:
        return short_title(self.proposal["text"])

    @property
    def ended_at(self) -> datetime:
        return self.opening.time + self.lasted

    @property
    def on_devices(self) -> bool:
        return bool((self.opening.data or {}).get("box"))

    @property
    def on_paper(self) -> bool:
        return self.secret and not self.on_devices

    @property
    def secret_voters(self) -> frozenset[str]:
        """The members who cast a secret ballot; on paper, all who were in the room at the end.

        Those who were there only at the opening count too, unless papers are missing for them.
        """
        if self.on_devices:
            return frozenset(self.box_voters)
        if not self.secret:
            return frozenset()
        ever_in_room = self.in_room | self.in_room_at_opening
        voter_count = len(ever_in_room.intersection(self.base.members))
        return ever_in_room if int(self.sheet.get("returned", 0)) >= voter_count else self.in_room

    def papers_known_from(self, people: Collection[str]) -> int:
        """Returns how many of the returned papers nobody but these people can have cast."""
        if not self.on_paper:
            return 0
        holders = (self.in_room | self.in_room_at_opening).intersection(self.base.members)
        unexplained_count = int(self.sheet.get("returned", 0)) - len(holders.difference(people))
        return max(0, min(unexplained_count, len(holders.intersection(people))))

    @property
    def result(self) -> Data:
        return self.last.data or {}

    @property
    def counted(self) -> dict[str, Cast]:
        """The counted vote of each member; their own ballot overrides a recorded show of hands."""
        return {
            person: max(casts, key=lambda cast: (not cast.by_hand, cast.seq))
            for person, casts in self.casts.items()
            if casts and person in self.base.members
        }

    @property
    def replaced(self) -> dict[str, Cast]:
        """The original votes of members whose choice was later changed with another device key.

        Excludes members who corrected their recorded show of hands on an already certified device.
        """
        original_casts = {}
        for person, final in self.counted.items():
            casts = self.casts[person]
            if final.by_telephone:  # compare it with what the member signed, if anything
                casts = [cast for cast in casts if cast.key][-1:] or [final]
            original_cast = [cast for cast in casts if cast.key == casts[0].key][-1]
            if original_cast.choice is not final.choice and (original_cast.key or final.new_key):
                original_casts[person] = original_cast
        return original_casts

    @property
    def only_from_new_key(self) -> set[str]:
        """The members who voted only with device keys certified after the vote opened."""
        return {
            member for member in self.counted if all(cast.new_key for cast in self.casts[member])
        }

    def could_change(self, people: Collection[str]) -> bool:
        """Whether the announced result could differ if these people had been counted and voted."""
        in_favour = self.secret_in_favour if self.secret else self.result["approve"]
        added_to_base = sum(
            member not in self.base.members or member in self.base.if_voting for member in people
        )
        votes_needed = self.threshold.needed(self.result["base"] + added_to_base)
        if in_favour is None:
            return not self._seats_are_safe(votes_needed, len(people))
        if self.result["passed"]:
            return bool(in_favour < votes_needed)
        return bool(in_favour + len(people) >= votes_needed)

    def _seats_are_safe(self, votes_needed: int, more: int) -> bool:
        """Whether `more` extra ballots could not change who is elected; False if no election."""
        elected_counts = self._elected_counts
        if not (self.seats and self.for_names):
            return False
        # Before law 5 an empty seat always counted, and those sessions keep their verdict.
        has_empty_seat = len(elected_counts) < min(self.seats, len(self.for_names))
        if has_empty_seat and not under_law(self.terms, 5):
            return False
        keep_majority = all(count >= votes_needed for count in elected_counts)
        return keep_majority and not self.could_elect_another(more)

    def could_elect_another(self, more: int) -> bool:
        """Whether `more` extra ballots could bring in a candidate who was not elected."""
        elected_counts = self._elected_counts
        is_full = len(elected_counts) == self.seats
        count_to_reach = elected_counts[-1] if is_full else self.result["needed"]
        other_counts = self.for_names[len(elected_counts) :]
        return any(count + more >= count_to_reach for count in other_counts)

    @property
    def seats(self) -> int:
        return int((self.opening.data or {})["slip"].get("seats", 0))

    @property
    def _elected_counts(self) -> list[int]:
        """The votes of the leading candidates with a majority, one for each seat at most."""
        return [count for count in self.for_names[: self.seats] if count >= self.result["needed"]]

    def count(self, instead: Mapping[str, Cast] | None = None) -> Tally:
        """Tallies the vote, optionally substituting the ballots in `instead`, keyed by member."""
        casts = {**self.counted, **(instead or {})}
        votes = (
            Vote(member, cast.choice, Origin.DEVICE, cast.seq) for member, cast in casts.items()
        )
        return tally(self.base, votes, self.threshold)
