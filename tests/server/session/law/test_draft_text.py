"""The limits of a draft's text, its tasks, and wording that needs another kind of vote."""

from dataclasses import replace

import pytest

from server.session.law import draft_text
from server.session.log.resolution import DraftCell, DraftTask, Part, ResolutionText, table_part
from tests.server.session.law.drafted import suspended
from tests.support.drafting import TEXT
from tests.support.meeting import at_vote, meeting, refusal_code
from tests.support.resolution_trees import tree
from tests.support.working import TASK

X, TALL, WIDE = DraftCell("x"), DraftCell("x", rows=2), DraftCell("x", columns=2)


def points(*texts):
    return ResolutionText("T", tuple(Part(f"p{n}", "point", own) for n, own in enumerate(texts)))


def table(*rows):
    return ResolutionText("T", (table_part("t", rows),))


def tasks(*texts):
    rows = (DraftTask(f"t{n}", None, own, None) for n, own in enumerate(texts))
    return replace(points("x"), tasks=tuple(rows))


def outline(depth):
    return tree("\n".join(f"{'  ' * n}p{n}: - Sâu" for n in range(depth)))


@pytest.mark.parametrize(
    ("sized", "most", "code"),
    [
        (lambda n: replace(TEXT, title="x" * n), 300, "draft_row_too_long"),
        (lambda n: points("x" * n), 4000, "draft_row_too_long"),
        (lambda n: tasks("x" * n), 1000, "draft_row_too_long"),
        (lambda n: table((X, DraftCell(""), DraftCell("x" * n))), 4000, "draft_row_too_long"),
        (lambda n: points(*"x" * n), 300, "draft_parts_too_many"),
        (lambda n: tasks(*"x" * n), 50, "draft_tasks_too_many"),
        (lambda n: table((X, DraftCell("x", n - 1))), 20, "draft_table_too_large"),
        (lambda n: table((X,), *[()] * (n - 1)), 2000, "draft_table_too_large"),
        (lambda n: table(*[(X,) * 20] * 100, (X,) * (n - 2000)), 2000, "draft_table_too_large"),
        (outline, 10, "draft_too_deep"),
    ],
)
def test_text_may_reach_each_limit_but_not_exceed_it(sized, most, code):
    assert refusal_code(draft_text.require_fit_text, sized(most)) is None
    assert refusal_code(draft_text.require_fit_text, sized(most + 1)) == code


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (table((TALL, WIDE), (X, X), (WIDE, X)), None),
        (table((X, X), (X, TALL), (WIDE,)), "draft_cells_overlap"),
        (table((X, X, TALL), (X, WIDE)), "draft_cells_overlap"),
        (table((X, X, TALL), (WIDE,), (X, WIDE)), None),
        (table((X, X, TALL, X), (X, X), (WIDE, WIDE)), None),
        (table((X, DraftCell("x", rows=3)), (X,), (WIDE,)), "draft_cells_overlap"),
        (ResolutionText("T", (Part("a", "point", "", label="Điều 1."),)), None),
        (replace(TEXT, tasks=TEXT.tasks * 2), "draft_ids_repeated"),
        (
            replace(TEXT, parts=(*TEXT.parts, Part("late", "paragraph", "x", "pipe"))),
            "draft_part_misplaced",
        ),
    ],
)
def test_each_cell_and_row_needs_a_place_of_its_own(text, code):
    assert refusal_code(draft_text.require_fit_text, text) == code


def test_row_becomes_a_task_only_with_both_a_member_and_a_deadline():
    whole = TEXT.tasks[0]
    text = replace(TEXT, tasks=(replace(whole, person=None), whole, replace(whole, due=None)))
    assert draft_text.cell_tasks(text) == [("p04", "Mua ống nước", "2026-12-20")]


def test_drafts_tasks_must_still_be_possible_at_the_vote(monkeypatch):
    def refusal(m):
        return refusal_code(draft_text.require_givable_tasks, m.state, TEXT, m.now)

    monkeypatch.setattr(draft_text, "MAX_ENTERED", 1)
    assert refusal(at_vote()) is None
    assert refusal(at_vote().give("p01", "give-task", **TASK)) == "too_many_entered"
    assert refusal(suspended(at_vote(), "p04")) == "may_not_attend"


@pytest.mark.parametrize(
    ("text", "code"),
    [
        (points("Cảnh cáo người vi phạm."), "wording_other_kind"),
        (points("Đề nghị kết nạp Đảng viên 05."), "wording_other_kind"),
        (points("Xét kết nạp Đảng viên 04.", "Nay cảnh cáo Đảng viên 05."), "wording_sanctions"),
        (points("Cảnh cáo người vi phạm.", "Cảnh cáo Đảng viên 05."), "wording_sanctions"),
        (points("Không ai bị cảnh cáo.", "Đảng viên 05 làm như sau:"), None),
        (points("Nay cảnh cáo:", "Đảng viên 05.", "Hết."), "wording_sanctions"),
        (tree("a: I. VỀ VIỆC CẢNH CÁO\n  b: 1. Đảng viên 05."), "wording_sanctions"),
        (replace(TEXT, title="Cảnh cáo Đảng viên 05"), "wording_sanctions"),
        (tasks("Cảnh cáo Đảng viên 05"), "wording_sanctions"),
    ],
)
def test_gravest_passage_decides_the_warning(text, code):
    warning = draft_text.wording_warning(at_vote().state, text)
    assert (warning and warning.code) == code


def test_ruling_can_switch_the_check_of_wording_off():
    state = meeting(rules={"vote.wording_checked": False}).state
    assert draft_text.wording_warning(state, points("Cảnh cáo Đảng viên 05.")) is None
