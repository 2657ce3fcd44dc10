"""What was said and done in a story's session."""

from tests.stories.story import NEVER
from tests.stories.truth.timeline import Facts, Timeline

GUEST_KINDS = {"speaker": "Báo cáo viên", "officer": "Cán bộ"}


def proceedings_facts(timeline: Timeline) -> Facts:
    story, clock = timeline.story, timeline.clock
    guests = [guest for guest in story.guests if guest.came != NEVER]
    place = "tại phòng họp" if story.one_room else "trực tuyến"
    draft, labels = story.draft, {str(n) for n in range(1, len(story.agenda) + 1)}
    given = draft.point_tasks if draft and draft.adopted and not story.in_round else {}
    places = {point: number for number, point in enumerate(draft.points if draft else (), 1)}

    def named(rows: list[tuple[str, str]]) -> list[tuple[str, str]]:
        return [(story.name(person), words) for person, words in rows]

    return {
        "headings": sorted(labels.union(label for _, label in story.items)),
        "items": sorted({label: clock(at) for at, label in story.items[::-1]}.items()),
        "in one room": story.one_room,
        "printed in error": [],
        "postponed": story.postponed,
        "presentations": named(story.presentations),
        "shown papers": story.shown_papers,
        "speeches": named(story.speeches),
        "amendments": named(story.amendments),
        "reservations": named(story.reservations),
        "tasks": named(story.tasks),
        "petitions": [words for _, words in story.petitions],
        "adopted draft": list(draft.points.values()) if draft and draft.adopted else [],
        "tracked tasks": sorted(
            (story.name(task.person), draft.points[point], f"{task.due:%F}")
            for point, task in given.items()
            if draft
        ),
        "table of tasks": sorted(
            (places[point], story.name(task.person), f"{task.due:%d/%m/%Y}")
            for point, task in given.items()
            if not task.stated
        ),
        "guests": [
            (GUEST_KINDS[guest.kind], guest.name, place, clock(guest.came)) for guest in guests
        ],
        "guests left": [(guest.name, clock(guest.left)) for guest in guests if guest.left != NEVER],
        "guests gone": [(guest.name, clock(guest.gone)) for guest in guests if guest.gone != NEVER],
        "speeches of guests": [(guest.name, guest.words) for guest in guests],
    }
