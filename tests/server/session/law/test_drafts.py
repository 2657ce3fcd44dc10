"""New versions of a draft: what they log, and what they may not overturn."""

from dataclasses import replace

import pytest

from server.session.law import drafts
from server.session.log.events import CONVENER, DraftWithdrawn
from server.session.log.resolution import text_data
from tests.server.session.amending import amendment
from tests.server.session.law.drafted import drafted, logged, offered, rewritten, with_second_draft
from tests.support.drafting import (
    LABOUR,
    LEVY,
    TEXT,
    adopt,
    amend,
    circulated,
    decide,
    edited,
    proposed,
    seen,
    taken,
    words,
)
from tests.support.meeting import at_vote, refusal_code
from tests.support.resolution_trees import tree
from tests.support.working import TASK


def test_only_a_circulated_draft_is_withdrawn():
    state = circulated().state
    assert drafts.circulate(state, "p01", "i1", None) == []
    assert drafts.circulate(state, "p01", "i2", None) == [DraftWithdrawn("i2")]


def test_version_logs_only_what_changed():
    m = drafted()
    [event] = logged(m, "p03", "edit-draft", **edited(m, "levy", LABOUR), asked_by="")
    assert [part.text for part in event.parts] == [LABOUR]
    assert (event.version, event.tasks, event.asked_by) == (2, None, None)
    assert logged(m, "p01", "edit-draft", **edited(m, "levy", LABOUR) | {"version": 1}) == []


def test_edit_of_a_withdrawn_draft_does_not_bring_it_back():
    m = drafted().give("p01", "withdraw-draft", item="i2")
    assert m.refused("p03", "edit-draft", **edited(m, "levy", LABOUR)).code == "draft_missing"


def test_task_of_a_member_who_left_the_roster_blocks_no_other_edit():
    m = circulated()
    m.append([amendment(m.state, {"p04": None})], "p01")
    assert logged(m.gather().open(), "p03", "edit-draft", **edited(m, "levy", LABOUR))


def test_edit_is_credited_to_a_member_or_to_an_open_amendment_of_that_draft():
    m = amend(with_second_draft(drafted()))
    body = edited(m, "levy", "Góp 3 ngày công.")
    for wrong, code in (
        ({"asked_by": "p99"}, "person_unknown"),
        ({"amendment": "a9"}, "amendment_unknown"),
        ({"amendment": "a1", "item": "added-4"}, "amendment_unknown"),
    ):
        assert m.refused("p03", "edit-draft", **body | wrong).code == code
    [event] = logged(m, "p03", "edit-draft", **body, amendment="a1", asked_by="p05")
    assert (event.asked_by, event.amendment) == ("p04", "a1")


def test_versions_are_limited(monkeypatch):
    monkeypatch.setattr(drafts, "MAX_VERSIONS", 2)
    m = rewritten(drafted(), replace(TEXT, title="Mới"))
    assert refusal_code(rewritten, m, TEXT) == "draft_versions_too_many"


def test_stale_editor_is_told_that_the_chair_made_a_conveners_version():
    m = circulated()
    m.append(drafts.circulate(m.state, CONVENER, "i2", replace(TEXT, title="Mới")), CONVENER)
    body = {"item": "i2", "version": 1, "text": text_data(TEXT)}
    refusal = m.gather().open().refused("p03", "edit-draft", **body)
    assert refusal.params == {"version": 2, "name": "Đảng viên 01"}


def put(m):
    return m.give("p01", "put-draft", **seen(m))


def plain_vote(m):
    return m.give("p01", "propose-motion", item="i2", text="Nghỉ sớm").open_vote("m2")


@pytest.mark.parametrize(
    ("step", "code"),
    [
        (lambda m: m, None),
        (plain_vote, None),
        (put, "draft_in_vote"),
        (adopt, "draft_adopted"),
        (lambda m: m.give("p01", "withdraw-draft", item="i2"), "draft_missing"),
        (lambda m: decide(put(m), False).give("p01", "finish-item", item="i2"), "draft_item_done"),
    ],
)
def test_withdrawal_is_offered_exactly_while_the_draft_can_change(step, code):
    m = step(drafted())
    assert offered(m, "p01", "withdraw-draft") is (code is None)
    assert refusal_code(m.give, "p01", "withdraw-draft", item="i2") == code


def test_vote_on_one_draft_leaves_another_open_to_change():
    m = put(with_second_draft(drafted()))
    assert offered(m, "p01", "withdraw-draft")
    assert logged(m, "p01", "withdraw-draft", item="added-4") == [DraftWithdrawn("added-4")]


def test_editor_is_offered_before_any_draft_exists():
    assert offered(at_vote(), "p03", "edit-draft")


@pytest.mark.parametrize(
    ("outline", "code"),
    [
        ("a: I. THU\n  x: - Gạo.\nb: II. CHI", None),
        ("a: 1. Được:\n  x: - Gạo.\nb: 2. Cấm:", "draft_part_settled"),
    ],
)
def test_settled_part_may_move_to_another_section_but_not_another_point(outline, code):
    m = drafted(tree(outline))
    decide(m.give("p01", "put-point", **seen(m), part="x"), passes=True)
    first, part, second = outline.splitlines()
    assert refusal_code(rewritten, m, tree(f"{first}\n{second}\n{part}")) == code


@pytest.mark.parametrize(("passes", "parts"), [(True, TEXT.parts[::2]), (False, TEXT.parts)])
def test_edit_cannot_reverse_the_vote_on_a_point(passes, parts):
    m = drafted()
    decide(m.give("p01", "put-point", **seen(m), part="levy"), passes)
    refusal = m.refused("p03", "edit-draft", **seen(m), text=text_data(replace(TEXT, parts=parts)))
    assert (refusal.code, refusal.params) == ("draft_part_settled", {"place": "điểm 2"})


def rejected(m):
    return decide(m.give("p01", "put-amendment", amendment="a1"), passes=False)


def test_rejected_deletion_keeps_the_point_but_not_its_words():
    m = rejected(proposed(drafted(), "delete", "levy"))
    assert refusal_code(rewritten, m, replace(TEXT, parts=TEXT.parts[::2])) == "draft_part_settled"
    assert logged(m, "p03", "edit-draft", **edited(m, "levy", LABOUR))


def test_rejected_words_cannot_be_put_into_another_point():
    m = rejected(amend(drafted()))
    assert m.refused("p03", "edit-draft", **edited(m, "pipe", LABOUR)).code == "draft_part_settled"


def test_rejected_words_that_already_stood_elsewhere_block_no_edit():
    m = rejected(amend(drafted(), part="pipe", text=LEVY))
    assert logged(m, "p03", "edit-draft", **edited(m, "canal", LABOUR))


@pytest.mark.parametrize(("passes", "version", "text"), [(True, 3, LABOUR), (False, 4, "Góp ít.")])
def test_vote_on_an_accepted_amendment_makes_a_version_only_to_undo_it(passes, version, text):
    m = taken(taken(drafted(), "change", "levy", text="Góp ít."), "change", "levy", text=LABOUR)
    decide(m.give("p01", "put-amendment", amendment="a2"), passes)
    assert (seen(m)["version"], words(m, "levy")) == (version, text)


def test_adopted_tasks_are_numbered_after_those_already_given():
    assert list(adopt(drafted().give("p01", "give-task", **TASK)).state.work.tasks) == ["t1", "t2"]


@pytest.mark.parametrize(
    ("command", "body", "code"),
    [
        ("put-point", {"item": "i2", "version": 1, "part": "a"}, "wording_sanctions"),
        ("put-point", {"item": "i2", "version": 1, "part": "c"}, None),
        ("put-amendment", {"amendment": "a1"}, None),
    ],
)
def test_separate_vote_is_checked_only_for_the_words_that_it_would_keep(command, body, code):
    m = drafted(tree("a: 1. Xử lý:\n  b: a) Cảnh cáo Đảng viên 05.\nc: 2. Sửa mương."))
    assert refusal_code(proposed(m, "delete", "a").give, "p01", command, **body) == code


def test_rejecting_an_amendment_that_was_already_taken_out_changes_nothing():
    m = taken(amend(drafted()), "change", "levy", text="Góp ít.")
    m.give("p03", "edit-draft", **edited(m, "levy", LABOUR), amendment="a1")
    for name in ("a1", "a2"):
        m.give("p01", "set-aside-amendment", amendment=name)
    assert words(rejected(m), "levy") == LEVY
