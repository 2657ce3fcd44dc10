"""A draft resolution is amended, and then put to the vote or withdrawn."""

from datetime import timedelta
from typing import Any

from tests.stories.episodes.endings import BROKEN_OFF
from tests.stories.episodes.votes import take_ballots
from tests.stories.random_writer import RandomWriter
from tests.stories.story import Change, Draft, PointTask, Story
from tests.stories.writer import SECRETARY

LEADERS = ("p01", "p02", "p03")  # never suspended, so their tasks can always be given


def debate_draft(w: RandomWriter, draft: Draft) -> None:
    w.command("answer-comment", SECRETARY, item=draft.item, comment="c1", answer="answered")
    if draft.open_amendment:  # of the last sitting
        w.command("set-aside-amendment", amendment="a1")
        draft.open_amendment = None
        w.story.changes[0].fate = "set aside"
    spared, *points = w.random.sample(list(draft.points), len(draft.points))
    if w.story.in_round and w.chance(0.5):  # so that several groups vote on the same text
        points = []
    for point in points:
        w.pause()
        w.random.choice((_amend, _amend, _amend, _edit, _put_point))(w, draft, point)
    if w.story.ending in BROKEN_OFF and w.chance(0.5):
        draft.open_amendment = _propose(w, draft, spared)
        return
    if w.chance(0.2):
        w.command("withdraw-draft", item=draft.item)
        draft.withdrawn = True
        return
    text = f"Thông qua {draft.title}, bản số {draft.version}"
    if w.story.in_round:
        text = f"Tổ đảng tán thành dự thảo “{draft.title}”, bản số {draft.version}"
    draft.adopted = _put(w, "put-draft", text, **_seen(draft))
    w.story.votes[-1].decision = "ordinary" if w.story.in_round else "resolution"
    w.story.votes[-1].points = tuple(draft.points.values())


def assign(story: Story, draft: Draft, work: str, turn: int) -> str:
    """Returns words that give the work to a member. Each turn has another member and deadline."""
    people = [p for p in LEADERS if story.in_round or story.name(p) == story.members[p].name]
    if not people:
        return work
    person = people[turn % len(people)]
    due = story.summoned.date() + timedelta(20 + turn % 9)
    words = f"{work[:-1]}, giao đồng chí {story.name(person)} làm xong trước ngày {due:%d/%m/%Y}."
    draft.tasks[words] = PointTask(person, due)
    return words


def _assign_in_table(draft: Draft, work: str, old: PointTask) -> str:
    """Returns words that name nobody. Only the table has their new person and deadline."""
    person = next(person for person in LEADERS if person != old.person)
    words = f"{work[:-1]}, giao đồng chí tổ trưởng làm sớm."
    draft.tasks[words] = PointTask(person, old.due + timedelta(1), stated=False)
    return words


def _new_words(w: RandomWriter, draft: Draft, point: str, stated: bool = True) -> str:
    work = f"{w.proposal().capitalize()}."
    if (old := draft.point_tasks.get(point)) is None:
        return work
    if stated or w.story.in_round:  # a group's tasks have no persons
        return assign(w.story, draft, work, len(w.story.acts))
    return _assign_in_table(draft, work, old)


def _seen(draft: Draft) -> dict[str, Any]:
    return {"item": draft.item, "version": draft.version}


def _revise(draft: Draft, point: str, words: str) -> None:
    draft.points[point] = words
    draft.version += 1


def _place(draft: Draft, point: str) -> str:
    return f"điểm {list(draft.points).index(point) + 1}"


def _sent_place(draft: Draft, point: str) -> str:
    return f"điểm {list(draft.circulated).index(point) + 1}"


def _put(w: RandomWriter, command: str, text: str, /, **body: Any) -> bool:
    """Holds a vote, and returns whether its motion passed."""
    w.restore_quorum()
    w.vote_opened(w.propose(command, seconds=3600, **body), text, decision="part")
    take_ballots(w)
    w.end_vote()
    return w.story.passes(w.story.votes[-1])


def _propose(w: RandomWriter, draft: Draft, point: str) -> tuple[str, str]:
    person, words = w.in_browser(), _new_words(w, draft, point)
    w.command("propose-amendment", person, **_seen(draft), action="change", part=point, text=words)
    w.story.amendments.append((person, words))
    place = _sent_place(draft, point)
    change = Change("proposed", person, place, words, draft.points[point], "open")
    w.story.changes.append(change)
    w.opine(person)
    return person, words


def _amend(w: RandomWriter, draft: Draft, point: str) -> None:
    before = draft.points[point]
    person, words = _propose(w, draft, point)
    amendment = f"a{len(w.story.amendments)}"
    change = w.story.changes[-1]
    change.fate = w.random.choice(("taken", "restored", "voted", "set aside", "withdrawn"))
    match change.fate:
        case "taken":
            w.command("take-amendment", amendment=amendment)
            _revise(draft, point, words)
        case "restored":
            w.command("take-amendment", amendment=amendment)
            _revise(draft, point, words)
            w.command("restore-part", **_seen(draft), part=point)
            _revise(draft, point, before)
            change.fate = "set aside"  # restoring the point takes back the acceptance
            w.story.changes.append(Change("changed", w.chair, change.place, before, words))
        case "voted":
            text = f"Sửa {_place(draft, point)} của dự thảo thành: {words[:-1]}"
            if _put(w, "put-amendment", text, amendment=amendment):
                _revise(draft, point, words)
            change.vote = w.story.votes[-1]
        case "set aside":
            w.command("set-aside-amendment", amendment=amendment)
        case _:
            w.command("withdraw-amendment", person, amendment=amendment)


def _edit(w: RandomWriter, draft: Draft, point: str) -> None:
    """The minute-taker changes a point at a member's request, and picks its task's terms."""
    person, seen = w.random.choice(w.story.present(w.now)), _seen(draft)
    before, words = draft.points[point], _new_words(w, draft, point, stated=False)
    _revise(draft, point, words)
    text = {"title": draft.title, "points": dict(draft.points), "tasks": draft.point_tasks}
    w.command("edit-draft", SECRETARY, **seen, **text, asked_by=person)
    w.story.changes.append(Change("changed", person, _sent_place(draft, point), words, before))
    w.opine(person)


def _put_point(w: RandomWriter, draft: Draft, point: str) -> None:
    place, words = _sent_place(draft, point), draft.points[point]
    text = f"Giữ {_place(draft, point)} trong dự thảo: {words[:-1]}"
    is_kept = _put(w, "put-point", text, **_seen(draft), part=point)
    w.story.changes.append(Change("put", "", place, words, fate="voted", vote=w.story.votes[-1]))
    if not is_kept:
        w.story.changes.append(Change("deleted", "", place, words))
        del draft.points[point]
        draft.version += 1
