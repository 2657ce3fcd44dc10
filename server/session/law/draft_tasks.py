"""Keeps a draft's tasks true to its points.

A task that belongs to a point has no words of its own, and takes the person and the deadline that
the point states. A task with its own words may still repeat a point, as the rows of an imported
table do. Where a change leaves either kind in doubt, it is `unsettled` until a person confirms it.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from server.base.times import vietnam_day
from server.session.law.assignments import (
    Reader,
    Terms,
    assigns,
    names_somebody,
    speaks_of_time,
    work_words,
)
from server.session.log.resolution import MAX_TASK, DraftTask, Part, ResolutionText, lineages
from server.session.log.resolution_tree import subtree
from server.session.log.state import State

SIMILAR = 2 / 3  # the share of common words from which a task repeats a point
_FEWEST_WORDS = 3  # fewer, such as "báo cáo", occur in many points


def reader_of(state: State) -> Reader:
    """A round's text is the same in every group, so its tasks have no persons."""
    members = {} if state.convened.round else {**state.former, **state.members}
    names = tuple((person, member.line.name) for person, member in members.items())
    return Reader(names, vietnam_day(state.starts_at))


def joined(text: ResolutionText, before: ResolutionText | None = None) -> ResolutionText:
    """Makes each task that is a copy of a point's words a part of that point.

    A program that does not know `part` sends a task of `before` back without it, or as a copy.
    """
    earlier_tasks = {task.id: task for task in before.tasks} if before else {}

    def join(task: DraftTask) -> DraftTask:
        part = task.part or _copied_part(task, text.parts)
        earlier = earlier_tasks.get(task.id)
        if part is None and before and earlier and earlier.part:
            is_same = not task.text or _copied_part(task, before.parts) == earlier.part
            part = earlier.part if is_same else None
        return replace(task, part=part, text="") if part else task

    return replace(text, tasks=tuple(map(join, text.tasks)))


def _copied_part(task: DraftTask, parts: Iterable[Part]) -> str | None:
    words = _comparable(task.text)
    copied = (part.id for part in parts if _comparable(part.text[:MAX_TASK]) == words)
    return next(copied, None) if words else None


def _comparable(words: str) -> str:
    return " ".join(words.casefold().split()).rstrip(".;")


def with_copies(text: ResolutionText) -> ResolutionText:
    """The text for a session before law 6, in which every task has words."""
    tasks = (
        DraftTask(task.id, task.person, task.text or text.words_of(task)[:MAX_TASK], task.due)
        for task in text.tasks
        if task.part is None or text.part(task.part)
    )
    return replace(text, tasks=tuple(tasks))


def followed(
    versions: Sequence[ResolutionText], text: ResolutionText, reader: Reader
) -> ResolutionText:
    """Returns `text`, which comes after `versions`, with the tasks that its points now give.

    Applying it to its own result changes nothing, which the replay of a log relies on.
    """
    before = versions[-1]
    text = joined(text, before)
    earlier_tasks = {task.id: task for task in before.tasks}
    tasks: dict[object, DraftTask] = {}
    for task in text.tasks:
        earlier = earlier_tasks.get(task.id)
        if task.part is None:
            tasks[task.id] = _after_repeated_point(task, earlier, before, text, reader)
        elif (point := text.part(task.part)) and point.text:
            own = _after_own_point(task, earlier, before, text, reader.terms(point.text))
            own = _settled_if_undone(own, versions[:-1], text)
            tasks.setdefault((own.part, own.person, own.due), own)
    text = replace(text, tasks=tuple(tasks.values()))
    known = set(contradictions(before, reader))
    doubted = {task for task, *_ in set(contradictions(text, reader)) - known}
    marked = (replace(task, unsettled=True) if task.id in doubted else task for task in text.tasks)
    return replace(text, tasks=tuple(marked))


def _settled_if_undone(
    task: DraftTask, versions: Sequence[ResolutionText], text: ResolutionText
) -> DraftTask:
    """A task is in no doubt if an earlier version had it beside the same words."""
    settled = replace(task, unsettled=None)
    is_undone = task.unsettled and any(
        settled in version.tasks and not _changed_words(version, text, task.part or "")
        for version in versions
    )
    return settled if is_undone else task


def _after_own_point(
    task: DraftTask,
    earlier: DraftTask | None,
    before: ResolutionText,
    text: ResolutionText,
    stated: Terms,
) -> DraftTask:
    """A term that the point does not state is in doubt if the words changed without it."""
    is_unsettled = bool(task.unsettled)
    if earlier and (changes := _changed_words(before, text, task.part or "")):
        keeps_person = not stated.person and task.person and task.person == earlier.person
        keeps_due = not stated.due and task.due and task.due == earlier.due
        is_unsettled |= bool(keeps_person or (keeps_due and any(map(speaks_of_time, changes))))
    return replace(
        task,
        person=stated.person or task.person,
        due=stated.due or task.due,
        unsettled=(is_unsettled and not all(stated)) or None,
    )


def _changed_words(before: ResolutionText, text: ResolutionText, part_id: str) -> set[str]:
    """Returns the old and new words, where they differ, of a point, its sub-items and parents."""

    def words(version: ResolutionText) -> set[str]:
        parents = lineages(version.parts).get(part_id, ())[1:]
        introductions = (part for part in parents if part.kind != "section")
        return {part.text for part in (*subtree(version.parts, part_id), *introductions)}

    return words(before) ^ words(text)


def _after_repeated_point(
    task: DraftTask,
    earlier: DraftTask | None,
    before: ResolutionText,
    text: ResolutionText,
    reader: Reader,
) -> DraftTask:
    """A task with its own words follows a point only if nothing but who and when was changed."""
    old_point = repeated_point(task, before.parts, reader) if task == earlier else None
    if old_point is None:
        return task
    point = text.part(old_point.id)
    if point and point.text == old_point.text:
        return task
    if point is None or work_words(point.text) != work_words(old_point.text):
        return replace(task, unsettled=True)
    old = reader.terms(old_point.text)
    new = reader.terms(point.text)
    has_own_terms = names_somebody(task.text) or speaks_of_time(task.text)
    if has_own_terms or not new.person or (old.due != new.due and old.due != task.due):
        return replace(task, unsettled=True)
    if old.due and not new.due:
        return replace(task, unsettled=True)
    due = task.due if old.due == new.due else new.due
    return replace(task, person=task.person and new.person, due=due)


def repeated_point(task: DraftTask, parts: Sequence[Part], reader: Reader) -> Part | None:
    """Returns the point that gives the same work as a task's own words, to no other person."""
    words = _comparable(task.text)

    def likeness(part: Part) -> float:
        if part.kind != "section" and part.text and words.startswith(_comparable(part.text)):
            return 2
        if _copied_part(task, [part]):
            return 2
        if not _assigns(part) or _differ(reader.terms(part.text).person, task.person):
            return 0
        return _overlap(task.text, part.text)

    best = max(parts, key=likeness, default=None)
    return best if best and likeness(best) >= SIMILAR else None


def contradictions(text: ResolutionText, reader: Reader) -> Iterator[tuple[str, str, Terms, Terms]]:
    """Yields the tasks with their own words that give a point's work on other terms than it does.

    Each comes as its id, the point's id, its own terms and those of the point.
    """
    for point in filter(_assigns, text.parts if text.tasks else ()):
        stated = reader.terms(point.text)
        tasks = [task for task in text.tasks if _overlap(task.text, point.text) == 1]
        if all(_disagrees(task, stated) for task in tasks):
            yield from ((task.id, point.id, Terms(task.person, task.due), stated) for task in tasks)


def untracked_points(
    parts: Iterable[Part], tasks: Sequence[DraftTask], reader: Reader
) -> Iterator[tuple[Part, Terms]]:
    """Yields the points that assign work which none of the tasks has, with what they state."""
    for point in filter(_assigns, parts):
        stated = reader.terms(point.text)
        if not any(_tracks(task, point, stated) for task in tasks):
            yield point, stated


def _tracks(task: DraftTask, point: Part, stated: Terms) -> bool:
    if task.part == point.id or _copied_part(task, [point]) or task.text == point.text:
        return True
    if _disagrees(task, stated):
        return False
    # With the same person and deadline, looser wording is enough.
    is_same = all(stated) and stated == (task.person, task.due)
    return _overlap(task.text, point.text) >= (SIMILAR if is_same else 1)


def _assigns(part: Part) -> bool:
    return not part.rows and assigns(part.text)


def _disagrees(task: DraftTask, stated: Terms) -> bool:
    return _differ(task.person, stated.person) or _differ(task.due, stated.due)


def _differ(one: str | None, other: str | None) -> bool:
    return bool(one and other and one != other)


def _overlap(one: str, other: str) -> float:
    """The share of the shorter text's words that the other has too, apart from who and when."""
    first = work_words(one)
    second = work_words(other)
    return len(first & second) / max(min(len(first), len(second)), _FEWEST_WORDS)
