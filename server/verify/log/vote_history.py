"""Reads from a log who took part in each vote, and how. It checks nothing: `session` does."""

from collections.abc import Collection, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any, Literal

from server.verify.chain import VerifiedEntry
from server.verify.log.drops import Drop, Drops
from server.verify.log.laws import under_law
from server.verify.log.people import AttendanceChecker
from server.verify.log.session import ENDS
from server.verify.log.sites import Sites
from server.verify.values import parse_log_time
from voting.ballot import Choice
from voting.electorate import Base, voting_base
from voting.kinds import ONE_ROOM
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
    sites: Sites = field(default_factory=Sites)
    put_out: frozenset[str] = frozenset()  # removed by the chair, or noted as barred
    here: frozenset[str] = frozenset()  # present
    here_at_opening: frozenset[str] = frozenset()
    callers: frozenset[str] = frozenset()  # present only by telephone at the opening
    callers_kept_out: frozenset[str] = frozenset()  # by the chair, at the opening or the end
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


@dataclass(slots=True)
class History:
    """A session's attendance and votes as read from the log, for computing the verdict."""

    log: Sequence[VerifiedEntry]
    roll: AttendanceChecker
    terms: dict[str, Any]  # entry 1, with what was rescheduled or amended since
    votes: dict[str, HeldVote] = field(default_factory=dict)
    put_out: dict[str, list[VerifiedEntry]] = field(default_factory=dict)  # by member
    noted_gone: dict[str, VerifiedEntry] = field(default_factory=dict)  # when last noted as gone
    corrections: list[VerifiedEntry] = field(default_factory=list)
    recoveries: list[VerifiedEntry] = field(default_factory=list)
    media: Sequence[str] | None = None  # as the recorder last confirmed them
    # The base and who else was present, if voters attended the roll call only by telephone.
    roll_without_callers: tuple[Base, set[str]] | None = None

    def first(self, *types: str) -> VerifiedEntry | None:
        return next((entry for entry in self.log if entry.type in types), None)

    @property
    def end(self) -> VerifiedEntry | None:
        return self.first(*ENDS)

    @property
    def has_fair_time(self) -> bool:
        """Whether a result that voters without the fair time could change is in doubt."""
        return under_law(self.terms, 5)

    @property
    def announced(self) -> list[HeldVote]:
        return [vote for vote in self.votes.values() if vote.state == "announced"]

    @property
    def attended(self) -> list[str]:
        return [name for name, person in self.roll.people.items() if person.attended]

    def could_vote(self, vote: HeldVote, person: str) -> bool:
        """Whether the person's status in the summons entitled them to take part in this vote."""
        standing = self.roll.convened[person]
        is_excluded = (
            standing.suspended
            or standing.prosecuted
            or standing.temporary_here
            or standing.temporary_elsewhere
        )
        stayed_away = standing.exempt and not self.roll.people[person].attended
        return person in vote.base.members or (
            standing.official and not is_excluded and not stayed_away
        )

    def seconds(self, rule: str) -> timedelta:
        return timedelta(seconds=self.roll.telephones.rules.number(rule))

    def names(self, people: Sequence[str]) -> str:
        all_people = self.roll.former | self.roll.people
        return ", ".join(all_people[person].name for person in people)


def read_history(log: Sequence[VerifiedEntry]) -> History:
    """Reads attendance and votes from a log, without checking them.

    Raises one of `DATA_ERRORS` if the entries contradict each other.
    """
    first = log[0].data or {}
    history = History(log, AttendanceChecker(first), dict(first))
    heads = [entry.hash for entry in log]
    proposals: dict[str, Data] = {}
    key_seqs: dict[str, int] = {}  # the entry that first certified each device key
    drops = Drops()
    for entry in log:
        if (data := entry.data) is None:
            continue
        history.roll.read(entry, heads)
        drops.follow(entry, history.roll)
        if entry.type == "checkpointed" and data.get("media") is not None:
            history.media = data["media"]
        if entry.type not in ("ballot-cast", "box-ballot"):
            for vote in history.votes.values():
                _follow_links(history, vote, entry)
        match entry.type:
            case "rescheduled" | "summons-amended":
                history.terms |= {name: value for name, value in data.items() if value}
            case "device-certified":
                key_seqs.setdefault(data["key_id"], entry.seq)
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
                history.votes[data["motion"]] = _open_vote(
                    history, entry, proposals[data["motion"]]
                )
            case "roll-call-finished" if history.roll.callers:
                history.roll_without_callers = _without_callers(history.roll)
            case "ballot-cast":
                _add_open_ballot(history, entry.seq, data["ballot"], key_seqs)
            case "box-ballot":
                _add_box_ballot(history, history.votes[data["motion"]], data["ballot"], key_seqs)
            case _ if data.get("motion") in history.votes:
                _update_vote(history.votes[data["motion"]], entry, data, history)
            case _:
                pass
    for drop in drops.all:
        if drop.is_leaving and history.has_fair_time:
            for vote in history.announced:
                _take_as_leaving(history, vote, drop)
    return history


def _take_as_leaving(history: History, vote: HeldVote, drop: Drop) -> None:
    """Follows the minutes, in which a member is gone from the start of a drop that is so noted."""
    if drop.person not in vote.hindered - vote.stopped_waiting:
        return
    if not drop.lasts_beyond(vote.ended_at):
        return
    if drop.person not in vote.here:
        if drop.since <= vote.ended_at:
            vote.hindered -= {drop.person}
            vote.noted_gone_later |= {drop.person}
        return
    is_just_after = drop.since - vote.ended_at < history.seconds("vote.drop_noticed_seconds")
    linked_time = vote.ended_at - vote.linked_since.get(drop.person, vote.ended_at)
    if is_just_after and linked_time >= history.seconds("vote.fair_seconds"):
        vote.hindered -= {drop.person}


def _open_vote(history: History, opening: VerifiedEntry, proposal: Data) -> HeldVote:
    data = opening.data or {}
    return HeldVote(
        proposal=proposal,
        opening=opening,
        base=Base(tuple(data["base"]), (), tuple(data.get("if_voting", ()))),
        threshold=Threshold(data["threshold"]),
        secret=bool(data.get("slip")),
        last=opening,
        terms=history.terms,
        here_at_opening=frozenset(history.roll.present),
        callers=history.roll.callers,
        callers_kept_out=_callers_kept_out(history),
        linked_since=dict.fromkeys(_linked_members(history), opening.time),
    )


def _linked_members(history: History) -> list[str]:
    """Returns those present, without the members of the chair's hall if it has no link."""
    roll = history.roll
    if roll.sites.names:
        return _linked_at_sites(roll)
    if history.media is None or "hall" in history.media:
        return roll.present
    if any(person.here and person.in_room and person.connected for person in roll.people.values()):
        return roll.present
    return [person for person in roll.present if not roll.people[person].in_room]


def _linked_at_sites(roll: AttendanceChecker) -> list[str]:
    sites = roll.sites
    seated = {person for person in roll.present if roll.people[person].in_room}
    callers = roll.telephones.counted
    connected = [person for person in seated if roll.people[person].connected or person in callers]
    linked_sites = sites.linked(connected)
    return [p for p in roll.present if p not in seated or sites.of(p) in linked_sites]


def _follow_links(history: History, vote: HeldVote, entry: VerifiedEntry) -> None:
    """Notes who gains or loses their link while a vote is open, or loses it just afterwards."""
    people = history.roll.people
    if vote.state == "open":
        unbroken_links = {} if entry.type == "server-restarted" else vote.linked_since
        vote.linked_since = {
            person: unbroken_links.get(person, entry.time) for person in _linked_members(history)
        }
    elif entry.actor not in people:
        since_close = entry.time - vote.ended_at
        if since_close < history.seconds("vote.drop_noticed_seconds"):
            calls = history.roll.telephones
            dropped_members = {person for person in vote.here if people[person].dropped}
            vote.hindered |= dropped_members - calls.kept_out - calls.barred


def _add_open_ballot(history: History, seq: int, ballot: Data, key_seqs: Mapping[str, int]) -> None:
    vote = history.votes[ballot["motion"]]
    key = ballot["device"]
    is_new_key = key_seqs[key] > vote.opening.seq
    cast = Cast(Choice(ballot["choice"]), seq, key, is_new_key)
    vote.casts.setdefault(ballot["member"], []).append(cast)
    _note_recovered_voter(history, vote, ballot["member"], key_seqs[key])


def _add_box_ballot(
    history: History, vote: HeldVote, ballot: Data, key_seqs: Mapping[str, int]
) -> None:
    member = ballot["member"]
    key_seq = key_seqs[ballot["device"]]
    vote.box_voters.add(member)
    if key_seq > vote.opening.seq:
        vote.box_new_keys.add(member)
    else:
        vote.box_new_keys.discard(member)
    _note_recovered_voter(history, vote, member, key_seq)


def _note_recovered_voter(history: History, vote: HeldVote, person: str, key_seq: int) -> None:
    earlier_recoveries = (entry for entry in history.recoveries if entry.seq < key_seq)
    if any((entry.data or {})["person"] == person for entry in earlier_recoveries):
        vote.recovered_voters.add(person)


def _callers_kept_out(history: History) -> frozenset[str]:
    return frozenset(history.roll.telephones.kept_out).difference(history.roll.present)


def _without_callers(roll: AttendanceChecker) -> tuple[Base, set[str]]:
    standings = [person.standing for person in roll.people.values()]
    base = voting_base(standings, roll.present, roll.telephones.rules, came=roll.came)
    return base, set(roll.present) - roll.callers


def _update_vote(vote: HeldVote, entry: VerifiedEntry, data: Data, history: History) -> None:
    match entry.type:
        case "hand-entered" | "telephone-ballot":
            is_call = entry.type == "telephone-ballot"
            cast = Cast(Choice(data["choice"]), entry.seq, by_telephone=is_call)
            vote.casts.setdefault(data["person"], []).append(cast)
        case "hand-struck":
            vote.casts[data["person"]] = [
                old for old in vote.casts[data["person"]] if not old.by_hand
            ]
        case "box-share" if data["trustee"] in history.roll.people:
            vote.opened_by.append(data["trustee"])
        case "count-entered" | "box-counted":
            vote.sheet = data["sheet"]
            votes_in_favour = [int(row[0]) for row in vote.sheet["marks"]]
            if (vote.opening.data or {})["slip"]["form"] == "question":
                vote.secret_in_favour = votes_in_favour[0]
            else:
                vote.for_names = sorted(votes_in_favour, reverse=True)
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
    """Records in the vote who was present, absent or kept out when the voting ended."""
    people = history.roll.people.items()
    vote.lasted = at - vote.opening.time
    vote.here = frozenset(name for name, person in people if person.here)
    vote.callers_kept_out |= _callers_kept_out(history)
    vote.callers_barred = frozenset(history.roll.telephones.barred) - vote.here
    vote.came = frozenset(name for name, person in people if person.attended)
    vote.there = frozenset(name for name, person in people if person.here or person.dropped)
    vote.in_room = frozenset(name for name, person in people if person.here and person.in_room)
    vote.sites = deepcopy(history.roll.sites)
    vote.put_out = frozenset(
        name for name, person in people if person.barred or (person.removed and person.gone)
    )
    # A late readmission must not hide that the member was kept from voting.
    for step in history.corrections:
        if step.type == "readmitted" and vote.opening.time - step.time < JUST_BEFORE:
            member = (step.data or {})["person"]
            if step.seq > vote.opening.seq or member not in vote.here_at_opening:
                vote.put_out |= {member}
    vote.cut_off = (vote.there - vote.in_room) & _disconnected_members(vote, history)
    vote.cut_off |= {name for name in vote.there if _lost_site_during(vote, history, name)}
    vote.why_gone = {
        name: str((entry.data or {})["reason"]).rstrip(". ")
        for name, entry in history.noted_gone.items()
        if vote.opening.time - entry.time < JUST_BEFORE
    }
    not_checked_in = {name for name, person in people if person.connected and not person.attended}
    vote.not_checked_in = frozenset(not_checked_in)
    vote.marked_away = frozenset(vote.why_gone.keys() | not_checked_in) - vote.there - vote.put_out
    fair_since = at - history.seconds("vote.fair_seconds")
    short_of_time = {name for name, since in vote.linked_since.items() if since > fair_since}
    asking = history.roll.attempts.awaiting_recovery(at)
    asking |= history.roll.unreached
    # An open page is no request in one room. Sessions of earlier laws keep their verdict.
    if not (history.has_fair_time and history.terms["mode"] == ONE_ROOM):
        asking |= {name for name, person in people if person.connected}
    waiting = {name for name, person in people if name in asking and not person.gone} - vote.here
    vote.hindered = vote.there.difference(vote.linked_since) | short_of_time | waiting
    waited = frozenset(history.roll.attempts.waited_in_vote())
    vote.stopped_waiting = waited.difference(vote.here, waiting, history.roll.telephones.calls)
    vote.hindered |= vote.stopped_waiting
    if history.has_fair_time and at < parse_log_time(history.terms["starts_at"]):
        missing = {name for name, person in people if not (person.attended or person.excused)}
        vote.not_yet_due = frozenset(missing) - vote.put_out


def _lost_site_during(vote: HeldVote, history: History, person: str) -> bool:
    return history.roll.people[person].site_lost >= vote.opening.seq


def _disconnected_members(vote: HeldVote, history: History) -> set[str]:
    """Returns the members whose connection or call was down at some time during the vote."""
    people = history.roll.people.items()
    members = {
        name
        for name, person in people
        if person.dropped
        or (person.disconnected_at and person.disconnected_at >= vote.opening.time)
    }
    members -= vote.callers_kept_out | vote.callers_barred  # their connection did not fail
    members |= {name for name, person in people if person.call_lost > vote.opening.seq}
    return members
