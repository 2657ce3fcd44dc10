"""The working time and the quorum of a story, by counting its seconds."""

from datetime import timedelta
from itertools import groupby, pairwise
from math import ceil
from typing import Any

from tests.stories.story import NEVER, Story, Vote
from tests.stories.truth.media import silent_votes

Facts = dict[str, Any]
LEASE = 15  # a device heard after a restart is not missed sooner
BRIEF = 120  # a shorter loss of connection or wait is stated only if it cost something
LONG_ROLL_CALL = 600


class Timeline:
    def __init__(self, story: Story) -> None:
        self.story = story
        self.working = set(range(story.end)).difference(*story.recesses, *story.outages)
        self.decided = [vote for vote in story.votes if not vote.void]
        self.no_quorum = self._without_quorum()
        self.late_quorum = self._late_quorum()

    def seconds(self, start: int, end: int) -> set[int]:
        return self.working.intersection(range(start, min(end, self.story.end)))

    def minutes_outside_recesses(self, until: int = NEVER) -> int:
        return len(set(range(min(until, self.story.end))).difference(*self.story.recesses)) // 60

    def _without_quorum(self) -> set[int]:
        """The quorum is needed from the roll call to the approval."""
        story = self.story
        changes = {at for absence in story.absences for at in (absence.start, absence.end)}
        times = sorted(at for at in changes if story.roll < at < story.approval)
        spans = pairwise((*times, story.approval))
        return set().union(*(self.seconds(a, b) for a, b in spans if not story.has_quorum(a)))

    def _late_quorum(self) -> int:
        """Returns when a long roll call first showed the quorum, or 0. Links show it too."""
        story = self.story
        roll_start = next(act.at for act in story.acts if act.name == "start-roll-call")
        voters = story.voters(story.roll)
        shown = {person: story.members[person].came for person in voters}
        shown |= dict.fromkeys(story.at_place("browser", story.voters_present(story.roll)), 0)
        for wait in story.waits:
            if wait.person in shown:
                shown[wait.person] = min(shown[wait.person], wait.start)
        at = sorted(shown.values())[len(voters) // 2]
        return at if at - roll_start > LONG_ROLL_CALL else 0

    def uncounted_minutes(self, until: int = NEVER) -> int:
        """Returns the minutes without a quorum, except those just after a restart."""
        story = self.story
        closing = {at for at in self.seconds(story.approval, until) if not story.has_quorum(at)}
        lasting = (run for run in self.runs(closing) if len(run) >= BRIEF)
        restarts = (range(outage.stop, outage.stop + BRIEF) for outage in story.outages)
        seconds = self.no_quorum.union(*lasting, range(self.late_quorum)).difference(*restarts)
        return sum(at < until for at in seconds) // 60

    def recorded(self, source: str) -> set[int]:
        spans = pairwise((*self.story.media, (NEVER, [])))
        return set().union(*(self.seconds(a, b) for (a, on), (b, _) in spans if source in on))

    def runs(self, seconds: set[int]) -> list[range]:
        runs = (list(run) for on, run in groupby(range(self.story.end), seconds.__contains__) if on)
        return [range(run[0], run[-1] + 1) for run in runs]

    # As the documents write them

    def names(self, people: list[str]) -> list[str]:
        return sorted(map(self.story.name, people))

    def vote_name(self, vote: Vote) -> str:
        turns = [other for other in self.story.votes if other.item == vote.item]
        return f"{vote.item} (lượt {turns.index(vote) + 1})" if len(turns) > 1 else vote.item

    def clock(self, at: int) -> str:
        return f"{self.story.time(at):%H giờ %M}"

    def period(self, start: int, end: int) -> tuple[str, str]:
        """A period under a minute is given without its end."""
        return self.clock(start), "chưa đầy một phút" if end - start < 60 else self.clock(end)

    def periods(self, spans: list[range]) -> set[tuple[str, str]]:
        return {self.period(span.start, span.stop) for span in spans}

    def presence(self, at: int) -> str:
        return f"{len(self.story.voters_present(at))}/{len(self.story.voters(at))}"


def time_facts(timeline: Timeline) -> Facts:
    story, approved = timeline.story, timeline.story.approval != NEVER
    sound, picture = timeline.recorded("microphone"), timeline.recorded("camera")
    recorded = len(timeline.working) // 60, len(sound) // 60, len(picture) // 60
    in_recess = [o for o in story.outages if any(o.start in pause for pause in story.recesses)]
    approval = timeline.clock(story.approval), timeline.presence(story.approval)
    minutes_ahead = (story.summoned - story.opened) / timedelta(minutes=1)
    return {
        "opened": f"{story.opened:%H giờ %M ngày %d/%m/%Y}",
        "ended": f"{story.time(story.end):%H giờ %M ngày %d/%m/%Y}",
        "minutes early": ceil(minutes_ahead) if minutes_ahead >= 1 else 0,
        "month": f"{story.sittings[0].summoned:%Y-%m}",
        "length": len(timeline.working) // 60,
        "recesses": timeline.periods(story.recesses),
        "recess minutes": sum(map(len, story.recesses)) // 60,
        "outages": timeline.periods([o for o in story.outages if o not in in_recess]),
        "outages in a recess": timeline.periods([o for o in in_recess if len(o) >= BRIEF]),
        "short notice": story.sittings[0].notice < timedelta(days=1),
        "hall outages": timeline.periods(story.hall_outages),
        "recorded": (0, 0, 0) if story.one_room else recorded,
        "unrecorded votes": ", ".join(map(timeline.vote_name, silent_votes(story))),
        "approved": approved,
        "approval": approval if approved else "",
    }
