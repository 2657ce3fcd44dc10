"""The right figures of a story, by counting its seconds. Imports nothing of chibo."""

from dataclasses import replace
from itertools import groupby, pairwise
from typing import Any

from tests.stories.story import NEVER, Absence, Story, Vote

Facts = dict[str, Any]
SHORT_RECONNECT = 120
GUEST_KINDS = {"speaker": "Báo cáo viên", "officer": "Cán bộ"}


class Truth:
    def __init__(self, story: Story) -> None:
        self.story = story
        self.working = set(range(story.end)).difference(*story.recesses)
        self.decided = [vote for vote in story.votes if not vote.void]
        self.no_quorum = self._without_quorum()
        self.absences = [absence for absence in story.absences if self._is_mentioned(absence)]

    def seconds(self, start: int, end: int) -> set[int]:
        return self.working.intersection(range(start, min(end, self.story.end)))

    def _without_quorum(self) -> set[int]:
        """The quorum is needed from the roll call to the approval."""
        story = self.story
        changes = {at for absence in story.absences for at in (absence.start, absence.end)}
        times = sorted(at for at in changes if story.roll < at < story.approval)
        spans = pairwise((*times, story.approval))
        return set().union(*(self.seconds(a, b) for a, b in spans if not story.has_quorum(a)))

    def _is_mentioned(self, absence: Absence) -> bool:
        story, lost = self.story, self.seconds(absence.start, absence.end)
        if not lost or absence.cause != "disconnected":
            return bool(lost)
        return absence.start < story.approval and (
            len(lost) >= SHORT_RECONNECT
            or bool(self.missed(absence))
            or (absence.person in story.voters(absence.start) and bool(lost & self.no_quorum))
            or any(absence.start < at < absence.end for at in (story.reading, story.approval))
        )

    def missed(self, absence: Absence) -> list[Vote]:
        """Returns the votes that the absence cost. A voided vote costs nobody a ballot."""
        return [
            vote
            for vote in self.decided
            if absence.start < vote.end < absence.end and absence.person in self.away_at(vote)
        ]

    def away_at(self, vote: Vote) -> list[str]:
        there = {*vote.choices, *self.story.present(vote.end)}
        return [person for person in self.story.voters(vote.start) if person not in there]

    def name(self, person: str) -> str:
        name = self.story.members[person].name
        shared = sum(member.name == name for member in self.story.members.values()) > 1
        return f"{name} (số {int(person[1:])})" if shared else name

    def names(self, people: list[str]) -> list[str]:
        return sorted(map(self.name, people))

    def vote_name(self, vote: Vote) -> str:
        turns = [other for other in self.story.votes if other.item == vote.item]
        return f"{vote.item} (lượt {turns.index(vote) + 1})" if len(turns) > 1 else vote.item

    def clock(self, at: int) -> str:
        return f"{self.story.time(at):%H giờ %M}"

    def period(self, start: int, end: int) -> tuple[str, str]:
        """A period under a minute is given without its end."""
        return self.clock(start), "chưa đầy một phút" if end - start < 60 else self.clock(end)

    def presence(self, at: int) -> str:
        return f"{len(self.story.voters_present(at))}/{len(self.story.voters(at))}"

    def result(self, vote: Vote) -> tuple[str, str, str, int, bool]:
        base, ayes = len(self.story.voters(vote.start)), [*vote.choices.values()].count("approve")
        counts = f"{ayes}/{base}", base // 2 + 1
        return self.vote_name(vote), vote.text, *counts, 2 * ayes > base

    def _other_ballots(self, vote: Vote) -> tuple[object, ...]:
        against, abstaining = (
            [person for person, choice in vote.choices.items() if choice == wanted]
            for wanted in ("disapprove", "abstain")
        )
        missing = [p for p in self.story.voters(vote.start) if p not in vote.choices]
        silent = [person for person in missing if self._could_vote(vote, person)]
        counts = len(against), len(abstaining), len(silent), len(missing) - len(silent)
        return self.clock(vote.start), *counts, *map(self.names, (against, abstaining, silent))

    def _could_vote(self, vote: Vote, person: str) -> bool:
        """Whether they were there for the last 20 seconds, and did not drop just afterwards."""
        last_seconds = range(vote.end - 20, vote.end + 1)
        has_dropped = any(
            (a.person, a.cause) == (person, "disconnected") and vote.end < a.start < vote.end + 20
            for a in self.story.absences
        )
        was_there = all(person in self.story.present(at) for at in last_seconds)
        return was_there and vote.start <= last_seconds.start and not has_dropped

    def _absence(self, absence: Absence) -> tuple[str, ...]:
        if absence.cause == "late":
            when = "", self.clock(absence.end)
        elif absence.end > self.story.end:
            when = self.clock(absence.start), ""
        else:
            when = self.period(absence.start, absence.end)
        missed = ", ".join(map(self.vote_name, self.missed(absence)))
        return self.name(absence.person), absence.cause, *when, missed

    def _minutes_of(self, person: str) -> int:
        if self.story.members[person].came == NEVER:
            return 0
        away = (self.seconds(a.start, a.end) for a in self.absences if a.person == person)
        return len(self.working.difference(*away)) // 60

    def _attended_in_part(self, person: str) -> bool:
        own = [absence for absence in self.absences if absence.person == person]
        lost = sum(len(self.seconds(a.start, min(a.end, self.story.approval))) for a in own)
        return lost >= SHORT_RECONNECT or any(map(self.missed, own))

    def _recorded(self, source: str) -> set[int]:
        spans = pairwise((*self.story.media, (NEVER, [])))
        return set().union(*(self.seconds(a, b) for (a, on), (b, _) in spans if source in on))

    def _periods(self, seconds: set[int]) -> set[tuple[str, str]]:
        runs = (list(run) for on, run in groupby(range(self.story.end), seconds.__contains__) if on)
        return {self.period(run[0], run[-1] + 1) for run in runs}

    def facts(self) -> Facts:
        return self._verdict() | self._attendance() | self._times() | self._proceedings()

    def _attendance(self) -> Facts:
        story, members = self.story, self.story.members
        came = [p for p in members if members[p].came != NEVER]
        absent = [p for p in members if p not in came and members[p].standing != "exempt"]
        excused = [p for p in absent if members[p].excused]
        lost = [a.person for a in self.absences if a.cause == "disconnected"]
        return {
            "attendance": f"{len(came)}/{len(came) + len(absent)}",
            "excused": len(excused),
            "unexcused": len(absent) - len(excused),
            "excused names": self.names(excused),
            "unexcused names": self.names([p for p in absent if p not in excused]),
            "partly present": sum(map(self._attended_in_part, came)),
            "absences": set(map(self._absence, self.absences)),
            "disconnected": set(self.names(lost)),
            "minutes of each": {(self.name(p), self._minutes_of(p)) for p in members},
            "roll": (self.clock(story.roll), self.presence(story.roll)),
            "no quorum": self._periods(self.no_quorum),
            "hall outages": {self.period(span.start, span.stop) for span in story.hall_outages},
            "chairs": [(self.clock(at) if at else "", self.name(p)) for at, p in story.chairs],
        }

    def _times(self) -> Facts:
        story, approved = self.story, self.story.approval != NEVER
        sound, picture = self._recorded("microphone"), self._recorded("camera")
        either = sound | picture
        unrecorded = [v for v in story.votes if either.isdisjoint(range(v.start, v.end))]
        return {
            "opened": f"{story.opened:%H giờ %M ngày %d/%m/%Y}",
            "ended": f"{story.time(story.end):%H giờ %M ngày %d/%m/%Y}",
            "month": f"{story.summoned:%Y-%m}",
            "length": len(self.working) // 60,
            "recesses": {self.period(span.start, span.stop) for span in story.recesses},
            "recess minutes": sum(map(len, story.recesses)) // 60,
            "recorded": (len(self.working) // 60, len(sound) // 60, len(picture) // 60),
            "unrecorded votes": ", ".join(map(self.vote_name, unrecorded)),
            "approved": approved,
            "approval": (self.clock(story.approval), self.presence(story.approval))
            if approved
            else "",
        }

    def _proceedings(self) -> Facts:
        story, results = self.story, [self.result(vote) for vote in self.decided]
        return {
            "items": sorted({label: self.clock(at) for at, label in story.items[::-1]}.items()),
            "postponed": story.postponed,
            "results": results,
            "present at openings": [self.presence(vote.start) for vote in self.decided],
            "other ballots": [self._other_ballots(vote) for vote in self.decided],
            "adopted": ", ".join(result[0] for result in results if result[-1]),
            "void": [(self.clock(v.start), self.vote_name(v)) for v in story.votes if v.void],
            "speeches": [(self.name(person), words) for person, words in story.speeches],
            "guests": [(GUEST_KINDS[g.kind], g.name, self.clock(g.came)) for g in story.guests],
            "guests left": [(g.name, self.clock(g.left)) for g in story.guests if g.left != NEVER],
            "speeches of guests": [(guest.name, guest.words) for guest in story.guests],
            "speakers": len({person for person, _ in story.speeches}),
        }

    def _verdict(self) -> Facts:
        story, closed = self.story, self.story.approval != NEVER
        changes = {at for a in story.absences for at in (a.start, a.end)}
        changes |= {story.roll, *(recess.stop for recess in story.recesses)}
        moments = [at for at in changes & self.working if story.roll <= at < story.approval]
        spare = (len(story.voters_present(at)) - len(story.voters(at)) // 2 - 1 for at in moments)
        counted = [member for member in story.members.values() if member.standing != "exempt"]
        in_hall = sum(member.in_hall and member.came != NEVER for member in counted)
        return {
            "half could come together": int(2 * in_hall >= len(counted)),
            "too short": int(closed and len(self.working) < 90 * 60),
            "unfinished": int(not closed),
            "voided": sum(vote.void for vote in story.votes),
            "removal decided": any(map(self._removal_decided, self.decided)),
            "times without a quorum": sum(at - 1 not in self.no_quorum for at in self.no_quorum),
            "fewest above the quorum": min(spare),
            "other doubts": [],
        }

    def _removal_decided(self, vote: Vote) -> bool:
        """Whether a lost motion needed only the ballots of the voters whom the chair kept out."""
        removals = (a for a in self.story.absences if a.cause == "removed")
        out = {a.person for a in removals if a.start < vote.end and a.end > vote.start}
        out = out.intersection(self.story.voters(vote.start)) - {*vote.choices}
        ayes = [*vote.choices.values()].count("approve")
        return ayes < self.result(vote)[3] <= ayes + len(out)

    def voiding_mattered(self, void: Vote) -> bool:
        """Whether the ballots of a voided vote could have given another result than stands."""
        later = [v for v in self.decided if v.item == void.item and v.start > void.start]
        if not later:
            return self.result(void)[4]
        kept = replace(later[0], choices=later[0].choices | void.choices)
        return self._passes(later[0]) != self._passes(kept)

    def _passes(self, vote: Vote) -> bool:
        return 2 * [*vote.choices.values()].count("approve") > len(self.story.voters(vote.start))
