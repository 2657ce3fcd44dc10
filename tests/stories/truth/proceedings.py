"""What was said and done in a story's session, and its score."""

from tests.stories.story import NEVER
from tests.stories.truth.attendance import Attendance
from tests.stories.truth.timeline import Facts, Timeline

GUEST_KINDS = {"speaker": "Báo cáo viên", "officer": "Cán bộ"}


def proceedings_facts(timeline: Timeline, attendance: Attendance) -> Facts:
    story, clock = timeline.story, timeline.clock
    guests = [guest for guest in story.guests if guest.came != NEVER]
    first_opinion = min((at for at, _ in story.opinions), default=NEVER)
    draft, labels = story.draft, {str(n) for n in range(1, len(story.agenda) + 1)}

    def named(rows: list[tuple[str, str]]) -> list[tuple[str, str]]:
        return [(story.name(person), words) for person, words in rows]

    return {
        "headings": sorted(labels.union(label for _, label in story.items)),
        "items": sorted({label: clock(at) for at, label in story.items[::-1]}.items()),
        "printed in error": [],
        "left out of the summary": [],
        "postponed": story.postponed,
        "speeches": named(story.speeches),
        "amendments": named(story.amendments),
        "reservations": named(story.reservations),
        "tasks": named(story.tasks),
        "petitions": story.petitions,
        "adopted draft": list(draft.points.values()) if draft and draft.adopted else [],
        "guests": [(GUEST_KINDS[guest.kind], guest.name, clock(guest.came)) for guest in guests],
        "guests left": [(guest.name, clock(guest.left)) for guest in guests if guest.left != NEVER],
        "guests gone": [(guest.name, clock(guest.gone)) for guest in guests if guest.gone != NEVER],
        "speeches of guests": [(guest.name, guest.words) for guest in guests],
        "speakers": len(_speakers(attendance, NEVER)),
        "undiscussed": [vote.item for vote in timeline.decided if vote.start < first_opinion],
        "score": _score(timeline, attendance),
    }


def _speakers(attendance: Attendance, until: int) -> set[str]:
    opinions = attendance.story.opinions
    return {person for at, person in opinions if at < until}.intersection(attendance.came)


def _score(timeline: Timeline, attendance: Attendance) -> tuple[object, ...]:
    """Returns the grounds of the measured criteria, as they were when the cell scored itself."""
    story = timeline.story
    if story.scored == NEVER:
        return ()
    came, tasks = len(attendance.came), story.earlier_tasks
    excused_later = [p for p in attendance.excused if story.members[p].excused > story.scored]
    waited = {wait.person for wait in story.waits}
    return (
        len(timeline.seconds(0, story.scored)) // 60,
        f"{came}/{came + len(attendance.absent)}",
        bool({*attendance.unexcused, *excused_later} - waited),
        f"{len(_speakers(attendance, story.scored))}/{came}",
        f"{sum(tasks.values())}/{len(tasks)}" if tasks else "",
    )
