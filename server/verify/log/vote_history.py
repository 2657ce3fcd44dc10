"""Reads from a log who took part in each vote, and how. It checks nothing: `session` does."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal

from server.verify.chain import VerifiedEntry
from server.verify.log.people import AttendanceChecker
from server.verify.log.session import ENDS
from voting.ballot import Choice
from voting.electorate import Base, voting_base
from voting.tally import Origin, Tally, Vote, tally
from voting.threshold import Threshold

TITLE_LENGTH = 80
JUST_BEFORE = timedelta(minutes=5)  # before a vote opens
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
    state: Literal["open", "closed", "announced", "voided"] = "open"
    casts: dict[str, list[Cast]] = field(default_factory=dict)
    sheet: Data = field(default_factory=dict)  # of a secret vote, once it is counted
    box_voters: set[str] = field(default_factory=set)
    box_new_keys: set[str] = field(default_factory=set)  # whose last ballot a new key signed
    # Those who signed a ballot with a key that was certified after their account's recovery.
    recovered_voters: set[str] = field(default_factory=set)
    opened_by: list[str] = field(default_factory=list)  # of the counting board, its box
    secret_in_favour: int | None = None  # of a single question, once it is counted
    for_names: Sequence[int] = ()  # of an election, once it is counted; the highest first
    there: frozenset[str] = frozenset()  # present, or cut off
    cut_off: frozenset[str] = frozenset()  # of those there, at any time while it was open
    in_room: frozenset[str] = frozenset()
    put_out: frozenset[str] = frozenset()  # removed by the chair, or noted as barred
    here: frozenset[str] = frozenset()  # present
    here_at_opening: frozenset[str] = frozenset()
    callers: frozenset[str] = frozenset()  # of those, present only by telephone
    callers_kept_out: frozenset[str] = frozenset()  # by the chair, at the opening or the end
    callers_barred: frozenset[str] = frozenset()  # on hold for a barred matter, at the end
    came: frozenset[str] = frozenset()  # present at any time so far
    # Noted by another as gone just before or during the vote, or connected and not checked in.
    marked_away: frozenset[str] = frozenset()
    why_gone: Mapping[str, str] = field(default_factory=dict)  # as noted, of the first kind
    lasted: timedelta = timedelta(0)

    @property
    def title(self) -> str:
        return short_title(self.proposal["text"])

    @property
    def on_devices(self) -> bool:
        return bool((self.opening.data or {}).get("box"))

    @property
    def secret_voters(self) -> frozenset[str]:
        """The members who cast a secret ballot; on paper, all who were in the room."""
        if self.on_devices:
            return frozenset(self.box_voters)
        return self.in_room if self.secret else frozenset()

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
        overridden = {}
        for person, final in self.counted.items():
            casts = self.casts[person]
            if final.by_telephone:  # compare it with what the member signed, if anything
                casts = [cast for cast in casts if cast.key][-1:] or [final]
            earlier = [cast for cast in casts if cast.key == casts[0].key][-1]
            if earlier.choice is not final.choice and (earlier.key or final.new_key):
                overridden[person] = earlier
        return overridden

    @property
    def only_from_new_key(self) -> set[str]:
        """The members who voted only with device keys certified after the vote opened."""
        return {who for who in self.counted if all(cast.new_key for cast in self.casts[who])}

    def could_change(self, people: Collection[str]) -> bool:
        """Whether the announced result could differ if these people had been counted and voted."""
        in_favour = self.secret_in_favour if self.secret else self.result["approve"]
        outside = sum(who not in self.base.members or who in self.base.if_voting for who in people)
        needed = self.threshold.needed(self.result["base"] + outside)
        if in_favour is None:
            return not self._seats_are_safe(needed, len(people))
        if self.result["passed"]:
            return bool(in_favour < needed)
        return bool(in_favour + len(people) >= needed)

    def _seats_are_safe(self, needed: int, more: int) -> bool:
        """Whether `more` extra ballots could not change who is elected; False if no election."""
        seats = int((self.opening.data or {})["slip"].get("seats", 0))
        elected = self.for_names[:seats]
        others = self.for_names[seats:]
        if not elected or elected[-1] < needed:
            return False
        return not others or others[0] + more < elected[-1]

    def count(self, instead: Mapping[str, Cast] | None = None) -> Tally:
        """Tallies the vote, optionally substituting the ballots in `instead`, keyed by member."""
        casts = {**self.counted, **(instead or {})}
        votes = (Vote(who, cast.choice, Origin.DEVICE, cast.seq) for who, cast in casts.items())
        return tally(self.base, votes, self.threshold)


@dataclass(slots=True)
class History:
    """A session's attendance and votes as read from the log, for computing the verdict."""

    log: Sequence[VerifiedEntry]
    roll: AttendanceChecker
    terms: dict[str, Any]  # entry 1, with what was rescheduled or amended since
    votes: dict[str, HeldVote] = field(default_factory=dict)
    put_out: dict[str, list[VerifiedEntry]] = field(default_factory=dict)  # by member
    noted_gone: dict[str, VerifiedEntry] = field(default_factory=dict)  # last, by somebody else
    corrections: list[VerifiedEntry] = field(default_factory=list)
    recoveries: list[VerifiedEntry] = field(default_factory=list)
    # The base and who else was present, if voters attended the roll call only by telephone.
    roll_without_callers: tuple[Base, set[str]] | None = None

    def first(self, *types: str) -> VerifiedEntry | None:
        return next((entry for entry in self.log if entry.type in types), None)

    @property
    def end(self) -> VerifiedEntry | None:
        return self.first(*ENDS)

    @property
    def announced(self) -> list[HeldVote]:
        return [vote for vote in self.votes.values() if vote.state == "announced"]

    @property
    def attended(self) -> list[str]:
        return [name for name, person in self.roll.people.items() if person.attended]

    def could_vote(self, vote: HeldVote, person: str) -> bool:
        """Whether the person's status in the summons entitled them to take part in this vote."""
        who = self.roll.convened[person]
        aside = who.suspended or who.prosecuted or who.temporary_here or who.temporary_elsewhere
        stayed_away = who.exempt and not self.roll.people[person].attended
        return person in vote.base.members or (who.official and not aside and not stayed_away)

    def names(self, people: Sequence[str]) -> str:
        known = self.roll.former | self.roll.people
        return ", ".join(known[person].name for person in people)


def read_history(log: Sequence[VerifiedEntry]) -> History:
    """Reads attendance and votes from a log, without checking them.

    Raises one of `DATA_ERRORS` if the entries contradict each other.
    """
    first = log[0].data or {}
    history = History(log, AttendanceChecker(first), dict(first))
    heads = [entry.hash for entry in log]
    proposals: dict[str, Data] = {}
    certified: dict[str, int] = {}
    for entry in log:
        if (data := entry.data) is None:
            continue
        history.roll.read(entry, heads)
        match entry.type:
            case "rescheduled" | "summons-amended":
                history.terms |= {name: value for name, value in data.items() if value}
            case "device-certified":
                certified.setdefault(data["key_id"], entry.seq)
            case "account-recovered":
                history.recoveries.append(entry)
            case "removed" | "standing-noted" if data.get("standing") != "as_convened":
                history.put_out.setdefault(data["person"], []).append(entry)
            case "readmitted" | "item-reopened" | "item-added":
                history.corrections.append(entry)
            case "hand-lowered" if data["person"] in history.roll.present:
                history.corrections.append(entry)
            case "left" if entry.actor != data["person"]:
                history.noted_gone[data["person"]] = entry
            case "motion-proposed":
                proposals[data["motion"]] = data
            case "vote-opened":
                base = Base(tuple(data["base"]), (), tuple(data.get("if_voting", ())))
                rule = Threshold(data["threshold"])
                secret = bool(data.get("slip"))
                vote = HeldVote(
                    proposal=proposals[data["motion"]],
                    opening=entry,
                    base=base,
                    threshold=rule,
                    secret=secret,
                    last=entry,
                )
                vote.here_at_opening = frozenset(history.roll.present)
                vote.callers = history.roll.callers
                vote.callers_kept_out = _kept_out(history)
                history.votes[data["motion"]] = vote
            case "roll-call-finished" if history.roll.callers:
                history.roll_without_callers = _without_callers(history.roll)
            case "ballot-cast":
                ballot = data["ballot"]
                vote = history.votes[ballot["motion"]]
                key = ballot["device"]
                new = certified[key] > vote.opening.seq
                cast = Cast(Choice(ballot["choice"]), entry.seq, key, new)
                vote.casts.setdefault(ballot["member"], []).append(cast)
                _note_recovered_voter(history, vote, ballot["member"], certified[key])
            case "box-ballot":
                vote = history.votes[data["motion"]]
                member = data["ballot"]["member"]
                new = certified[data["ballot"]["device"]] > vote.opening.seq
                vote.box_voters.add(member)
                (vote.box_new_keys.add if new else vote.box_new_keys.discard)(member)
                _note_recovered_voter(history, vote, member, certified[data["ballot"]["device"]])
            case _ if data.get("motion") in history.votes:
                _continue(history.votes[data["motion"]], entry, data, history)
            case _:
                pass
    return history


def _note_recovered_voter(history: History, vote: HeldVote, person: str, key_seq: int) -> None:
    earlier = (entry for entry in history.recoveries if entry.seq < key_seq)
    if any((entry.data or {})["person"] == person for entry in earlier):
        vote.recovered_voters.add(person)


def _kept_out(history: History) -> frozenset[str]:
    return frozenset(history.roll.telephones.kept_out).difference(history.roll.present)


def _without_callers(roll: AttendanceChecker) -> tuple[Base, set[str]]:
    standings = [person.standing for person in roll.people.values()]
    base = voting_base(standings, roll.present, roll.telephones.rules, came=roll.came)
    return base, set(roll.present) - roll.callers


def _continue(vote: HeldVote, entry: VerifiedEntry, data: Data, history: History) -> None:
    match entry.type:
        case "hand-entered" | "telephone-ballot":
            called = entry.type == "telephone-ballot"
            cast = Cast(Choice(data["choice"]), entry.seq, by_telephone=called)
            vote.casts.setdefault(data["person"], []).append(cast)
        case "hand-struck":
            vote.casts[data["person"]] = [
                old for old in vote.casts[data["person"]] if not old.by_hand
            ]
        case "box-share" if data["trustee"] in history.roll.people:
            vote.opened_by.append(data["trustee"])
        case "count-entered" | "box-counted":
            vote.sheet = data["sheet"]
            firsts = [int(row[0]) for row in vote.sheet["marks"]]
            if (vote.opening.data or {})["slip"]["form"] == "question":
                vote.secret_in_favour = firsts[0]
            else:
                vote.for_names = sorted(firsts, reverse=True)
        case "vote-closed" | "vote-voided":
            if vote.state == "open":
                _end_voting(vote, entry.time, history)
            vote.state = "closed" if entry.type == "vote-closed" else "voided"
            vote.last = entry
        case "vote-announced" | "count-announced":
            vote.state = "announced"
            vote.last = entry
        case _:
            pass


def _end_voting(vote: HeldVote, at: datetime, history: History) -> None:
    people = history.roll.people.items()
    vote.lasted = at - vote.opening.time
    vote.here = frozenset(n for n, p in people if p.here)
    vote.callers_kept_out |= _kept_out(history)
    vote.callers_barred = frozenset(history.roll.telephones.barred) - vote.here
    vote.came = frozenset(n for n, p in people if p.attended)
    vote.there = frozenset(n for n, p in people if p.here or p.dropped)
    vote.in_room = frozenset(n for n, p in people if p.here and p.in_room)
    vote.put_out = frozenset(n for n, p in people if p.barred or (p.removed and p.gone))
    # A late readmission must not hide that the member was kept from voting.
    for step in history.corrections:
        if step.type == "readmitted" and vote.opening.time - step.time < JUST_BEFORE:
            person = (step.data or {})["person"]
            if step.seq > vote.opening.seq or person not in vote.here_at_opening:
                vote.put_out |= {person}
    lost = {n for n, p in people if p.dropped or (p.cut_off and p.cut_off >= vote.opening.time)}
    lost -= vote.callers_kept_out | vote.callers_barred  # their connection did not fail
    lost |= {n for n, p in people if p.call_lost > vote.opening.seq}
    vote.cut_off = (vote.there - vote.in_room) & lost
    vote.why_gone = {
        name: str((entry.data or {})["reason"]).rstrip(". ")
        for name, entry in history.noted_gone.items()
        if vote.opening.time - entry.time < JUST_BEFORE
    }
    unchecked = {n for n, p in people if p.connected and not p.attended}
    vote.marked_away = frozenset(vote.why_gone.keys() | unchecked) - vote.there - vote.put_out
