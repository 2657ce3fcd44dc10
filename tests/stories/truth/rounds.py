"""The summary of a round. Each fact is a list of rows, in no order."""

from collections.abc import Iterator

from tests.stories.story import NEVER, Change, Round, Story, Vote
from tests.stories.truth.sittings import Session
from tests.stories.truth.timeline import Facts

Row = tuple[object, ...]


def round_facts(round_: Round) -> Facts:
    closed = [group for group in round_.groups if _is_closed(group)]
    attendance = {group.group: _attendance(group) for group in closed}
    totals = (sum(counts[column] for counts in attendance.values()) for column in range(3))
    held = [sitting for group in round_.groups if group.acts for sitting in group.sittings]
    return {
        "month": [(f"{held[0].summoned:%Y-%m}", len(closed) == len(round_.groups))],
        "groups": [_group(group, attendance.get(group.group)) for group in round_.groups],
        "attendance": [tuple(totals)],
        "warnings": [(one.group + 1, count) for one in closed if (count := _lost_changes(one))],
        "votes": list(_votes(round_, closed)),
        "opinions": [(*_label(story), *row) for story in held for row in _opinions(story)],
        "changes": [(*_label(s), *_change(s, change)) for s in held for change in s.changes],
    }


def _is_closed(story: Story) -> bool:
    return story.approval != NEVER


def _lost_changes(story: Story) -> int:
    """Counts the earlier sittings' changes to a draft that the last sitting's text lacks."""
    if story.draft is None or story.draft.withdrawn:
        return 0
    final_words = story.draft.points.values()
    count = 0
    for draft in (sitting.draft for sitting in story.sittings[:-1]):
        if draft and not draft.withdrawn:
            new_words = set(draft.points.values()) - set(draft.circulated.values())
            deleted_words = {w for key, w in draft.circulated.items() if key not in draft.points}
            count += len(new_words.difference(final_words))
            count += len(deleted_words.intersection(final_words))
    return count


def _label(story: Story) -> tuple[int, bool]:
    return story.group + 1, _is_closed(story)


def _attendance(story: Story) -> tuple[int, int, int]:
    session = Session(story)
    return len(session.came), len(session.came | session.absent), len(session.excused)


def _group(story: Story, attendance: Row | None) -> Row:
    if not story.acts:
        return story.group + 1, "awaited", None, "", None
    progress = "reported" if _is_closed(story) else "broken_off"
    return story.group + 1, progress, story.opened, story.name(story.chairs[-1][1]), attendance


def _count(story: Story, vote: Vote) -> tuple[int, int, bool]:
    return [*vote.choices.values()].count("approve"), len(story.base(vote)), story.passes(vote)


def _whole_votes(story: Story) -> list[Vote]:
    return [vote for vote in story.votes if vote.decision == "ordinary" and not vote.void]


def _standing_votes(group: Story) -> Iterator[tuple[Story, Vote]]:
    """A vote counts unless a later sitting has voted under its item."""
    settled: set[str] = set()
    for sitting in reversed(group.sittings):
        votes = _whole_votes(sitting)
        yield from ((sitting, vote) for vote in votes if vote.item_id not in settled)
        settled |= {vote.item_id for vote in votes}


def _votes(round_: Round, closed: list[Story]) -> Iterator[Row]:
    """Yields for each text the groups' counts, and their sum or the reason for having none."""
    questions: dict[Row, dict[int, tuple[int, ...]]] = {}
    texts: dict[Row, str] = {}
    for group in closed:
        for sitting, vote in _standing_votes(group):
            question = vote.item_id, vote.points or vote.text
            texts.setdefault(question, vote.text)
            row = *_label(sitting), *_count(sitting, vote)
            questions.setdefault(question, {})[group.group] = row
    for question, counts in questions.items():
        approve = sum(approve for *_, approve, _, _ in counts.values())
        base = sum(base for *_, base, _ in counts.values())
        total: object = approve, base, base // 2 + 1, 2 * approve > base
        if not round_.votes_added:
            total = "no ruling"
        elif len(closed) < len(round_.groups):
            total = "incomplete"
        elif len(counts) < len(closed):
            total = "other text"
        text = texts[question]
        is_draft = question[1] != text
        if is_draft and list(texts.values()).count(text) > 1:
            text += f" (văn bản của {', '.join(map(_group_name, counts.values()))})"
        yield text, tuple(counts.values()), total


def _group_name(row: tuple[int, ...]) -> str:
    number, is_closed, *_ = row
    return f"Tổ {number}" if is_closed else f"Tổ {number} (buổi dừng giữa chừng)"


def _opinions(story: Story) -> Iterator[Row]:
    said = {
        "speech": story.speeches,
        "reservation": story.reservations,
        "objection": story.objections,
        "petition": story.petitions,
    }
    for kind, rows in said.items():
        yield from ((kind, story.name(person), words, None) for person, words in rows)
    heard = (guest for guest in story.guests if guest.words)
    yield from (("speech", f"{guest.name} (khách mời)", guest.words, None) for guest in heard)
    if story.draft and story.draft.withdrawn:
        yield "withdrawal", "", story.draft.title, None
    if not _is_closed(story):
        yield from (("vote", "", vote.text, _count(story, vote)) for vote in _whole_votes(story))


def _change(story: Story, change: Change) -> Row:
    name = story.name(change.person) if change.person else ""
    count = _count(story, change.vote) if change.vote else None
    fate = "stood" if change.fate == "stands" and not _is_closed(story) else change.fate
    return change.kind, name, change.place, change.words, change.replaced, fate, count
