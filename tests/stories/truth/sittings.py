"""The figures of a whole session: of a story, and of the sittings that it continues."""

from tests.stories.story import NEVER, Story
from tests.stories.truth.attendance import Attendance
from tests.stories.truth.timeline import Facts, Timeline

# The points of each measured criterion, by the least percentage.
SCALES = {
    "length": {100: 5, 83: 4, 66: 3, 50: 2, 0: 1},
    "present": {90: 4, 75: 3, 65: 2, 0: 1},
    "papers": {100: 2, 0: 0},
    "speakers": {51: 5, 40: 4, 30: 3, 0: 2},
    "tasks": {90: 30, 80: 27, 70: 24, 60: 20, 50: 15, 0: 10},
}


def _lost_points(criterion: str, part: int, whole: int) -> int:
    scale = SCALES[criterion]
    return max(scale.values()) - max(n for least, n in scale.items() if 100 * part >= least * whole)


class Session:
    def __init__(self, story: Story) -> None:
        self.story = story
        self.sittings = [Attendance(Timeline(sitting)) for sitting in story.sittings]
        self.came = {person for sitting in self.sittings for person in sitting.came}
        self.absent = {person for sitting in self.sittings for person in sitting.absent} - self.came
        kept_out = {p for one in self.sittings for p in (*one.kept_out, *one.unreached)}
        self.kept_out = self.absent & kept_out
        excused = {person for sitting in self.sittings for person in sitting.excused}
        self.excused = (self.absent & excused) - self.kept_out
        may_have_tried = {person for one in self.sittings for person in one.may_have_tried}
        self.may_have_tried = (self.absent & may_have_tried) - self.kept_out - self.excused
        unexcused = {p for one in self.sittings for p in one.unexcused} - may_have_tried
        self.unexcused = (self.absent & unexcused) - self.kept_out - self.excused

    def minutes(self, until: int = NEVER) -> int:
        """Returns the length: the working time in which the sittings had a quorum."""
        *earlier, last = (sitting.timeline for sitting in self.sittings)
        uncounted = sum(one.uncounted_minutes() for one in earlier if one.story.items)
        return self.working_minutes(until) - uncounted - last.uncounted_minutes(until)

    def minutes_with_outages(self, until: int = NEVER) -> int:
        """Returns the length that the session would have had if the server had never stopped."""
        *earlier, last = (sitting.timeline for sitting in self.sittings)
        clock_minutes = sum(one.minutes_outside_recesses() for one in earlier if one.story.items)
        clock_minutes += last.minutes_outside_recesses(until)
        return self.minutes(until) + clock_minutes - self.working_minutes(until)

    def working_minutes(self, until: int = NEVER) -> int:
        """Returns the working time up to a moment of the last sitting."""
        *earlier, last = (sitting.timeline for sitting in self.sittings)
        return (
            sum(len(one.working) // 60 for one in earlier if one.story.items)
            + len(last.seconds(0, until)) // 60
        )

    def speakers(self, until: int = NEVER) -> set[str]:
        *earlier, last = self.sittings
        people = {person for at, person in last.story.opinions if at < until}.intersection(
            last.came
        )
        return people.union(*({p for _, p in s.story.opinions} & {*s.came} for s in earlier))

    def _attended_in_part(self, person: str) -> bool:
        return any(person in s.absent or s.attended_in_part(person) for s in self.sittings)

    def _score(self) -> tuple[object, ...]:
        """Returns the measured grounds and the total, as they were when the cell scored."""
        story, last, came = self.story, self.sittings[-1], len(self.came)
        if story.scored == NEVER:
            return ()
        first = story.sittings[0]
        tasks = first.earlier_tasks
        waited = {wait.person for wait in last.waits}
        waited |= {
            gap.person for gap in story.unreached if last.may_have_sat_there(gap, story.scored)
        }
        excused_later = {p for p in last.excused if story.members[p].excused > story.scored}
        excused_later -= {person for sitting in self.sittings[:-1] for person in sitting.excused}
        unexcused = self.absent - self.kept_out - self.excused
        unexcused |= excused_later - waited - self.came - self.kept_out
        unexcused -= {person for one in self.sittings[:-1] for person in one.may_have_tried}
        has_unexcused = bool(unexcused) and not last.was_server_down(story.scored)
        minutes, speakers = self.minutes(story.scored), len(self.speakers(story.scored))
        expected, done = came + len(self.absent), sum(tasks.values())
        # Without any papers or texts, the first summons counts as one.
        senders = [one for one in story.sittings if one.papers or one.texts] or [first]
        timely_senders = sum(sender.notice.days > 0 for sender in senders)
        lost_points = (
            _lost_points("length", self.minutes_with_outages(story.scored), 90)
            + _lost_points("present", 0 if has_unexcused else came, expected)
            + _lost_points("papers", timely_senders, len(senders))
            + _lost_points("speakers", speakers, came)
            + _lost_points("tasks", done, len(tasks))
        )
        shares = f"{speakers}/{came}", f"{done}/{len(tasks)}" if tasks else ""
        return minutes, f"{came}/{expected}", has_unexcused, *shares, 100 - lost_points

    def facts(self) -> Facts:
        story, last = self.story, self.sittings[-1].timeline
        attendance = f"{len(self.came)}/{len(self.came) + len(self.absent)}"
        absentees = map(len, (self.excused, self.unexcused, self.kept_out | self.may_have_tried))
        totals = attendance, *absentees, self.working_minutes()
        earlier = story.sittings[:-1]
        tasks = [(s.name(person), words) for s in earlier for person, words in s.tasks]
        tasks += [
            (s.name(task.person), s.draft.points[point].rstrip("."))
            for s in earlier
            if s.draft and s.draft.adopted and not s.in_round
            for point, task in s.draft.point_tasks.items()
        ]
        # A sitting hands on who of the cell's own members spoke, but nothing of its visitors.
        opinions = [-NEVER for sitting in earlier if sitting.opinions]
        first_opinion = min([*opinions, *(at for at, _ in story.opinions)], default=NEVER)
        return {
            "whole attendance": attendance,
            "whole excused": len(self.excused),
            "whole unexcused": len(self.unexcused),
            "whole partly present": sum(map(self._attended_in_part, self.came)),
            "whole length": self.minutes(),
            "speakers": len(self.speakers()),
            "undiscussed": [vote.item for vote in last.decided if vote.start < first_opinion],
            "score": self._score(),
            "too short": story.approval != NEVER and self.minutes_with_outages() < 90,
            "cited": [f"{sitting.opened:%H giờ %M ngày %d/%m/%Y}" for sitting in earlier],
            "totals of the sittings": totals if earlier else (),
            "tasks of earlier sittings": sorted(tasks),
        }
