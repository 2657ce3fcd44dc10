"""Proposing, withdrawing, accepting and undoing amendments to a draft."""

from dataclasses import replace

import pytest

from server.session.law import draft_amendments
from server.session.law.context import CommentFact
from server.session.log import events
from server.session.log.resolution import Part, with_part
from tests.server.session.law.drafted import (
    drafted,
    drafted_flat,
    logged,
    offered,
    rewritten,
    with_second_draft,
)
from tests.support.drafting import (
    LABOUR,
    LEVY,
    TEXT,
    amend,
    current,
    decide,
    edited,
    proposed,
    seen,
    taken,
    words,
)
from tests.support.meeting import refusal_code
from tests.support.resolution_trees import VILLAGE, tree

CHANGE = {"item": "i2", "version": 1, "action": "change", "part": "levy", "text": LABOUR}


def proposal(m, **change):
    return logged(m, "p04", "propose-amendment", **CHANGE | change)


def fates(m):
    return [amendment.fate for amendment in m.state.drafts["i2"].amendments]


def commented(author="p04"):
    m = drafted()
    m.append([events.CommentsReceived("i2", ("c1", "gone"))], "p01")
    m.comments = {"c1": CommentFact("i2", author)}
    return m


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"text": ""}, "text_missing"),
        ({"text": LEVY}, "amendment_changes_nothing"),
        ({"version": 0, "action": "add"}, "draft_part_changed"),
        ({"version": 2}, "draft_part_changed"),
        ({"part": None}, "draft_part_changed"),
        ({"part": "unknown", "action": "add"}, "draft_part_changed"),
        ({"cell": (0, 0)}, "draft_cell_unknown"),
        ({"comment": "gone"}, "comment_of_another"),
    ],
)
def test_unfit_proposal_is_refused(change, code):
    assert refusal_code(proposal, commented(), **change) == code


def test_nothing_is_entered_for_a_member_who_left_or_is_not_summoned():
    m = commented("p99").give("p05", "leave")
    assert m.refused("p03", "propose-amendment", **CHANGE, person="p05").code == "not_checked_in"
    refusal = m.refused("p03", "propose-amendment", **CHANGE, person="p99", comment="c1")
    assert refusal.code == "comment_of_another"


def test_amendments_are_numbered_and_limited_across_all_drafts(monkeypatch):
    monkeypatch.setattr(draft_amendments, "MAX_IN_SESSION", 2)
    m = with_second_draft(drafted())
    assert [proposal(m, item=item)[0].id for item in ("i2", "added-4")] == ["a1", "a2"]
    assert refusal_code(proposal, m, part="pipe") == "amendments_full"


@pytest.mark.parametrize(
    ("limit", "code"), [("MAX_OPEN", "amendments_waiting"), ("MAX_PROPOSED", "amendments_too_many")]
)
def test_member_at_a_limit_may_repeat_a_proposal_but_make_no_other(monkeypatch, limit, code):
    monkeypatch.setattr(draft_amendments, limit, 1)
    m = amend(drafted())
    assert proposal(m) == []
    assert refusal_code(proposal, m, part="pipe") == code


def test_deletion_logs_no_words_cell_or_depth():
    [event] = proposal(drafted(VILLAGE), action="delete", part="table", cell=(9, 9), inside=True)
    assert (event.text, event.cell, event.inside) == ("", None, None)


@pytest.mark.parametrize(
    ("action", "part", "code"),
    [("add", "burn", None), ("change", "not", None), ("change", "burn", "draft_part_changed")],
)
def test_proposal_on_an_older_version_holds_if_what_it_replaces_is_unchanged(action, part, code):
    m = taken(drafted(VILLAGE), "change", "burn", text="Đốt rác.")
    assert refusal_code(proposal, m, action=action, part=part) == code


NESTED = tree("""
top: 1. Thu:
  a: a) Gạo:
    one: 1. Nếp.
    two: 2. Tẻ.
  b: b) Ngô:
    dash: - Ngô nếp:
      deep: - Loại một.
end: Trên đây là hết.
""")


@pytest.mark.parametrize(
    ("text", "sent", "placed"),
    [
        (NESTED, ("a", "3. Mới.", False), ("two", "Mới.", None)),
        (NESTED, ("one", "c) Mới.", False), ("a", "Mới.", None)),
        (NESTED, ("dash", "- Mới.", False), ("dash", "Mới.", None)),
        (NESTED, ("dash", "- Mới.", True), ("deep", "Mới.", None)),
        (NESTED, ("b", "c) Mới.", True), ("b", "c) Mới.", True)),
        (NESTED, ("b", "c) - Mới.", False), ("b", "c) - Mới.", None)),
        (NESTED, (None, "2. Mới.", False), ("top", "Mới.", None)),
        (VILLAGE, ("levy", "III. Mới.", False), ("levy", "III. Mới.", None)),
        (VILLAGE, ("forest", "[3] Mới.", False), ("forest", "[3] Mới.", None)),
        (VILLAGE, ("table", "4. Mới.", False), ("targets", "Mới.", None)),
    ],
)
def test_addition_with_one_mark_joins_the_nearest_list_of_such_items(text, sent, placed):
    part, typed, inside = sent
    [event] = proposal(drafted(text), action="add", part=part, text=typed, inside=inside)
    assert (event.part, event.text, event.inside) == placed


def test_addition_to_a_flat_draft_has_no_depth():
    [event] = proposal(drafted_flat(TEXT), action="add", inside=True)
    assert event.inside is None


@pytest.mark.parametrize(
    ("change", "count"),
    [({}, 0), ({"text": "Khác."}, 1), ({"inside": True}, 1), ({"comment": "c1"}, 1)],
)
def test_repeated_proposal_is_dropped_unless_it_answers_a_comment(change, count):
    m = proposed(commented(), "add", "levy", text=LABOUR)
    assert len(proposal(m, action="add", **change)) == count


@pytest.mark.parametrize(
    ("actor", "command", "fate"),
    [
        ("p04", "withdraw-amendment", "withdrawn"),
        ("p01", "take-amendment", "taken"),
        ("p01", "set-aside-amendment", "set_aside"),
    ],
)
def test_deciding_an_amendment_again_logs_nothing(actor, command, fate):
    m = amend(drafted()).give(actor, command, amendment="a1")
    assert fates(m) == [fate]
    assert logged(m, actor, command, amendment="a1") == []


def test_amendment_that_was_taken_into_another_point_cannot_be_set_aside():
    m = amend(drafted())
    m.give("p03", "edit-draft", **edited(m, "pipe", LABOUR), amendment="a1")
    refusal = m.refused("p01", "set-aside-amendment", amendment="a1")
    assert refusal.code == "amendment_taken_elsewhere"
    m.give("p01", "restore-part", **seen(m), part="pipe")
    assert words(m, "pipe") == TEXT.parts[0].text


def test_restoring_an_unchanged_point_logs_nothing():
    m = drafted()
    assert logged(m, "p01", "restore-part", **seen(m), part="levy") == []


def test_restoring_after_the_whole_draft_failed_keeps_the_result_of_an_amendments_vote():
    m = decide(amend(drafted()).give("p01", "put-amendment", amendment="a1"), passes=True)
    decide(m.give("p01", "put-draft", **seen(m)), passes=False)
    m.give("p01", "restore-part", **seen(m), part="levy")
    assert (words(m, "levy"), fates(m)) == (LEVY, ["adopted"])


def test_restoring_a_reworded_amendments_point_sets_it_aside():
    m = amend(rewritten(drafted(), replace(TEXT, title="Mới")))
    rewritten(m, with_part(current(m), Part("levy", "point", "Góp ít.")), amendment="a1")
    m.give("p01", "restore-part", **seen(m), part="levy")
    assert (words(m, "levy"), fates(m)) == (LEVY, ["set_aside"])


def test_same_answer_to_a_comment_is_logged_once():
    m, body = commented(), {"item": "i2", "comment": "c1", "answer": "declined"}
    assert [len(logged(m, actor, "answer-comment", **body)) for actor in ("p01", "p03")] == [1, 0]


@pytest.mark.parametrize(
    ("actor", "command"),
    [
        ("p01", "answer-comment"),
        ("p01", "take-amendment"),
        ("p03", "withdraw-amendment"),
        ("p04", "withdraw-amendment"),
    ],
)
def test_command_is_offered_with_something_to_act_on_but_not_during_the_vote(actor, command):
    assert not offered(drafted(), actor, command)
    m = commented().give("p03", "propose-amendment", **CHANGE, person="p04")
    assert offered(with_second_draft(m.copy()), actor, command)
    assert not offered(m.give("p01", "put-amendment", amendment="a1"), actor, command)


def test_members_are_offered_only_their_own_amendments_and_only_while_present():
    m = amend(drafted())
    assert not offered(m, "p05", "withdraw-amendment")
    assert not offered(m.give("p05", "leave"), "p05", "propose-amendment")
