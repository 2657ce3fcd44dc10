"""A draft resolution is amended, and then put to the vote or withdrawn."""

from typing import Any

from tests.stories.episodes.endings import BROKEN_OFF
from tests.stories.episodes.votes import take_ballots
from tests.stories.random_writer import RandomWriter
from tests.stories.story import Draft
from tests.stories.writer import SECRETARY


def debate_draft(w: RandomWriter, draft: Draft) -> None:
    w.command("answer-comment", SECRETARY, item=draft.item, comment="c1", answer="answered")
    if draft.open_amendment:  # of the last sitting
        w.command("set-aside-amendment", amendment="a1")
        draft.open_amendment = None
    spared, *points = w.random.sample(list(draft.points), len(draft.points))
    for point in points:
        w.pause()
        w.random.choice((_amend, _amend, _amend, _edit, _put_point))(w, draft, point)
    if w.story.ending in BROKEN_OFF and w.chance(0.5):
        draft.open_amendment = _propose(w, draft, spared)
        return
    if w.chance(0.2):
        w.command("withdraw-draft", item=draft.item)
        return
    text = f"Thông qua {draft.title}, bản số {draft.version}"
    if w.story.in_round:
        text = f"Tổ đảng tán thành dự thảo “{draft.title}”, bản số {draft.version}"
    draft.adopted = _put(w, "put-draft", text, **_seen(draft))
    w.story.votes[-1].decision = "ordinary" if w.story.in_round else "resolution"


def _seen(draft: Draft) -> dict[str, Any]:
    return {"item": draft.item, "version": draft.version}


def _revise(draft: Draft, point: str, words: str) -> None:
    draft.points[point] = words
    draft.version += 1


def _place(draft: Draft, point: str) -> str:
    return f"điểm {list(draft.points).index(point) + 1}"


def _put(w: RandomWriter, command: str, text: str, /, **body: Any) -> bool:
    """Holds a vote, and returns whether its motion passed."""
    w.restore_quorum()
    w.vote_opened(w.propose(command, seconds=3600, **body), text, decision="part")
    take_ballots(w)
    w.end_vote()
    return w.story.passes(w.story.votes[-1])


def _propose(w: RandomWriter, draft: Draft, point: str) -> tuple[str, str]:
    person, words = w.in_browser(), f"{w.proposal().capitalize()}."
    w.command("propose-amendment", person, **_seen(draft), action="change", part=point, text=words)
    w.story.amendments.append((person, words))
    w.opine(person)
    return person, words


def _amend(w: RandomWriter, draft: Draft, point: str) -> None:
    before = draft.points[point]
    person, words = _propose(w, draft, point)
    amendment = f"a{len(w.story.amendments)}"
    match w.random.choice(("taken", "restored", "put", "set aside", "withdrawn")):
        case "taken":
            w.command("take-amendment", amendment=amendment)
            _revise(draft, point, words)
        case "restored":
            w.command("take-amendment", amendment=amendment)
            _revise(draft, point, words)
            w.command("restore-part", **_seen(draft), part=point)
            _revise(draft, point, before)
        case "put":
            text = f"Sửa {_place(draft, point)} của dự thảo thành: {words[:-1]}"
            if _put(w, "put-amendment", text, amendment=amendment):
                _revise(draft, point, words)
        case "set aside":
            w.command("set-aside-amendment", amendment=amendment)
        case _:
            w.command("withdraw-amendment", person, amendment=amendment)


def _edit(w: RandomWriter, draft: Draft, point: str) -> None:
    """The minute-taker changes a point at a member's request."""
    person, seen = w.random.choice(w.story.present(w.now)), _seen(draft)
    _revise(draft, point, f"{w.proposal().capitalize()}.")
    text = {"title": draft.title, "points": dict(draft.points)}
    w.command("edit-draft", SECRETARY, **seen, **text, asked_by=person)
    w.story.edits.append((person, draft.points[point]))
    w.opine(person)


def _put_point(w: RandomWriter, draft: Draft, point: str) -> None:
    text = f"Giữ {_place(draft, point)} trong dự thảo: {draft.points[point][:-1]}"
    if not _put(w, "put-point", text, **_seen(draft), part=point):
        del draft.points[point]
        draft.version += 1
