"""A task follows its point through every change, and the vote waits for a task in doubt."""

from collections.abc import Callable
from dataclasses import asdict, replace

import pytest

from server.session.law.drafts import circulate
from server.session.log.resolution import DraftTask, Part, ResolutionText, with_part
from tests.support.drafting import (
    adopt,
    amend,
    at_draft,
    current,
    decide,
    holds,
    proposed,
    seen,
    taken,
)
from tests.support.meeting import Meeting, convened
from tests.support.sealed import resolution_text

NAMES = {4: "Hà Thị Mến", 5: "Lò Văn Bình"}
MEN = "Giao đồng chí Hà Thị Mến lập danh sách hộ nghèo trước ngày 15/01/2027."
BINH = "Giao đồng chí Bình lập danh sách hộ nghèo trước ngày 25/01/2027."
VAGUE = "Giao Chi đoàn lập danh sách hộ nghèo trước Tết."
OF_MEN = ("p04", "2027-01-15", None)
OF_BINH = ("p05", "2027-01-25", None)
IN_DOUBT = ("p04", "2027-01-15", True)
COPY = DraftTask("t", "p04", MEN, "2027-01-15")
TABLE_ROW = replace(COPY, text="Lập danh sách hộ nghèo")
TEXT = ResolutionText(
    "Nghị quyết tháng 12",
    (
        Part("pipe", "point", "Lắp xong 400 m ống nước.", label="1."),
        Part("poor", "point", "Giúp hộ nghèo:", label="2."),
        Part("list", "paragraph", MEN, "poor", "a)"),
    ),
    (DraftTask("t", None, "", None, "list"),),
)


def drafted(*tasks: DraftTask) -> Meeting:
    return at_draft(replace(TEXT, tasks=tasks or TEXT.tasks), names=NAMES)


def terms(m: Meeting) -> list[tuple[object, ...]]:
    return [(task.person, task.due, task.unsettled) for task in current(m).tasks]


def edit(m: Meeting, text: ResolutionText) -> Meeting:
    return m.give("p03", "edit-draft", **seen(m), text=asdict(text))


def reword(m: Meeting, words: str) -> Meeting:
    return edit(m, with_part(current(m), replace(TEXT.parts[2], text=words)))


def edit_task(m: Meeting, **change: str | None) -> Meeting:
    return edit(m, replace(current(m), tasks=(replace(current(m).tasks[0], **change),)))


def vote_on_amendment(m: Meeting, passes: bool) -> Meeting:
    return decide(m.give("p01", "put-amendment", amendment="a1"), passes)


def restore(m: Meeting, part: str) -> Meeting:
    return m.give("p01", "restore-part", **seen(m), part=part)


CHANGES: dict[str, tuple[Callable[[Meeting], Meeting], list[tuple[object, ...]]]] = {
    "taken": (lambda m: taken(m, "change", "list", text=BINH), [OF_BINH]),
    "voted": (lambda m: vote_on_amendment(amend(m, "p04", "list", BINH), True), [OF_BINH]),
    "edited": (lambda m: reword(m, BINH), [OF_BINH]),
    "taken and voted down": (
        lambda m: vote_on_amendment(taken(m, "change", "list", text=BINH), False),
        [OF_MEN],
    ),
    "deleted": (lambda m: taken(m, "delete", "list"), []),
    "deleted by vote": (lambda m: vote_on_amendment(proposed(m, "delete", "list"), True), []),
    "deleted in the editor": (lambda m: edit(m, replace(current(m), parts=TEXT.parts[:2])), []),
    "parent deleted": (lambda m: taken(m, "delete", "poor"), []),
    "parent voted down": (
        lambda m: decide(m.give("p01", "put-point", **seen(m), part="poor"), False),
        [],
    ),
    "parent restored": (lambda m: restore(taken(m, "delete", "poor"), "poor"), [OF_MEN]),
    "renumbered": (lambda m: taken(m, "delete", "pipe"), [OF_MEN]),
    "unreadable": (lambda m: taken(m, "change", "list", text=VAGUE), [IN_DOUBT]),
    "unreadable and undone": (
        lambda m: restore(taken(m, "change", "list", text=VAGUE), "list"),
        [OF_MEN],
    ),
    "unreadable, then readable": (lambda m: reword(reword(m, VAGUE), BINH), [OF_BINH]),
    "task edited against its point": (lambda m: edit_task(m, person="p05"), [OF_MEN]),
    "sent back without its part": (lambda m: edit_task(m, part=None), [OF_MEN]),
}


@pytest.mark.parametrize("name", CHANGES)
def test_task_follows_its_point(name: str) -> None:
    change, expected = CHANGES[name]
    m = change(drafted())
    assert terms(m) == expected
    assert all(task.text == "" for task in current(m).tasks)
    holds(m)


def test_adopted_resolution_names_and_tracks_only_the_new_assignee() -> None:
    m = adopt(taken(drafted(COPY), "change", "list", text=BINH)).to_close()
    (task,) = m.state.work.tasks.values()
    assert (task.person, task.text, task.due) == ("p05", BINH, "2027-01-25")
    printed = resolution_text(m)
    assert "Mến" not in printed
    assert "15/01/2027" not in printed
    assert "Lò Văn Bình · 25/01/2027" in printed  # the point has only his given name
    holds(m)


def test_vote_waits_until_a_task_in_doubt_is_confirmed() -> None:
    m = taken(drafted(), "change", "list", text=VAGUE)
    assert m.view("p01").next.act.code == "settle_task"
    assert m.view("p05").drafts[0].tasks[0].unsettled
    assert m.refused("p01", "put-draft", **seen(m)).code == "draft_task_unsettled"
    assert terms(taken(m, "delete", "pipe")) == [IN_DOUBT]
    adopt(edit_task(m, person="p05", unsettled=None))
    assert [(task.person, task.text) for task in m.state.work.tasks.values()] == [("p05", VAGUE)]
    holds(m)


def test_deleted_task_is_placed_by_the_current_numbers() -> None:
    m = taken(drafted(), "delete", "pipe")
    edit(m, replace(current(m), tasks=()))
    assert [task.place for task in m.view("p05").drafts[0].tasks] == ["ý a điểm 1"]
    taken(m, "delete", "list")
    assert [task.place for task in m.view("p05").drafts[0].tasks] == [""]


def test_deadline_that_only_the_table_has_stays_until_the_words_speak_of_time() -> None:
    m = reword(drafted(), "Giao đồng chí Mến lập danh sách.")
    assert terms(m) == [IN_DOUBT]
    reword(edit_task(m, unsettled=None), "Giao đồng chí Bình lập danh sách.")
    assert terms(m) == [("p05", "2027-01-15", None)]
    taken(m, "change", "poor", text="Giúp hộ nghèo ngay trong tuần:")
    assert terms(m) == [("p05", "2027-01-15", True)]
    assert terms(restore(m, "poor")) == [("p05", "2027-01-15", None)]
    holds(m)


@pytest.mark.parametrize(
    ("action", "words", "expected"),
    [
        ("change", BINH, OF_BINH),
        ("change", VAGUE, IN_DOUBT),
        ("change", MEN.replace("nghèo", "cận nghèo"), IN_DOUBT),
        ("delete", "", IN_DOUBT),
    ],
)
def test_row_of_an_imported_table_follows_the_point_that_it_repeats(action, words, expected):
    m = taken(drafted(TABLE_ROW), action, "list", text=words)
    assert terms(m) == [expected]
    holds(m)


def test_row_that_contradicts_a_point_from_the_start_is_put_to_the_chair() -> None:
    m = drafted(replace(TABLE_ROW, person="p05"))
    assert m.refused("p01", "put-draft", **seen(m)).code == "draft_task_unsettled"
    assert terms(edit_task(m, person="p04", unsettled=None)) == [OF_MEN]
    holds(m)


def test_only_a_point_without_a_task_is_offered_for_tracking() -> None:
    assert drafted().view("p01").drafts[0].untracked == []
    assert drafted(TABLE_ROW).view("p01").drafts[0].untracked == []
    other_work = replace(COPY, text="Lập danh sách thanh niên")
    assert drafted(other_work).view("p01").drafts[0].untracked == ["list"]


@pytest.mark.parametrize(
    ("action", "words", "warning"),
    [
        ("change", BINH, "không khớp với ý a điểm 2"),
        ("change", VAGUE, "không khớp với ý a điểm 2"),
        ("delete", "", "đã bị bỏ"),
    ],
)
def test_chair_and_voters_of_law_5_are_told_of_an_outdated_copy(action, words, warning):
    m = Meeting(replace(convened(names=NAMES), law=5))
    linked = replace(TEXT, tasks=(replace(COPY, text="", part="list"),))
    m.append(circulate(m.state, "p01", "i2", linked), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    assert m.view("p01").drafts[0].warnings == {}
    taken(m, action, "list", text=words)
    assert current(m).tasks == (COPY,)
    assert warning in m.refused("p01", "put-draft", **seen(m), warn=True).reason
    m.give("p01", "put-draft", **seen(m))
    assert warning in m.view("p05").drafts[0].vote_warnings[0]
    holds(m)
