"""The questions that are put about a draft, and which earlier motion each replaces."""

import pytest

from server.session.log.resolution import Part, ResolutionText
from tests.server.session.law.drafted import drafted, logged, offered
from tests.support.drafting import LABOUR, adopt, amend, decide, edited, proposed, seen, taken
from tests.support.meeting import at_vote
from tests.support.resolution_trees import tree

SECTIONS = tree("a: I. THU\n  b: 1. Gạo.\nc: II. CHI")


def asked(m, command="put-draft", **body):
    return logged(m, "p01", command, **seen(m), **body)[0]


@pytest.mark.parametrize(("part", "code"), [("z", "draft_part_changed"), ("a", "draft_only_part")])
def test_separate_vote_needs_a_part_that_is_not_the_whole_draft(part, code):
    m = drafted(tree("a: I. THU\n  b: 1. Gạo."))
    assert m.refused("p01", "put-point", **seen(m), part=part).code == code


def test_section_is_put_whole_as_an_ordinary_question_and_the_draft_as_a_resolution():
    motion = asked(drafted(SECTIONS), "put-point", part="a")
    assert (motion.text, motion.decision) == ("Giữ phần I trong dự thảo: THU\n1. Gạo.", "ordinary")
    assert asked(drafted()).decision == "resolution"


@pytest.mark.parametrize("step", [proposed, taken])
@pytest.mark.parametrize(
    ("action", "part", "question"),
    [
        ("change", "a", "Sửa tên phần I của dự thảo thành: Mới"),
        ("delete", "a", "Bỏ phần I khỏi dự thảo: THU\n1. Gạo."),
        ("add", "b", "Thêm điểm 2 phần I vào dự thảo: Mới"),
    ],
)
def test_question_is_the_same_whether_or_not_the_amendment_was_accepted(
    step, action, part, question
):
    m = step(drafted(SECTIONS), action, part, text="Mới")
    assert m.give("p01", "put-amendment", amendment="a1").state.pending.text == question


def test_amendment_is_not_put_once_it_was_voted_on_or_overwritten():
    voted = decide(amend(drafted()).give("p01", "put-amendment", amendment="a1"), passes=True)
    m = taken(drafted(), "change", "levy", text=LABOUR)
    overwritten = m.give("p03", "edit-draft", **edited(m, "levy", "Góp ít."))
    for session in (voted, overwritten):
        assert session.refused("p01", "put-amendment", amendment="a1").code == "amendment_closed"


def test_question_replaces_its_undecided_motion_and_only_a_voided_vote_was_an_attempt():
    m = drafted()
    motions = [asked(m, open=False), asked(m)]
    motions.append(asked(m.give("p01", "void-vote", motion="m3", reason="Mất điện")))
    motions.append(asked(decide(m, passes=False)))
    assert [(own.repeats, own.attempt) for own in motions] == [
        (None, 1),
        ("m2", 1),
        ("m3", 2),
        (None, 1),
    ]


def test_unread_passages_are_named_only_before_the_vote_on_the_whole():
    parts = (Part("a", "point", "Thu."), Part("b", "point", "Chi [chưa đọc được công thức]."))
    m = drafted(ResolutionText("Nghị quyết", parts))
    assert m.refused("p01", "put-draft", **seen(m), warn=True).reason.endswith("gốc: điểm 2.")
    assert logged(m, "p01", "propose-motion", item="i2", text="Nghỉ sớm", warn=True)
    assert asked(m, "put-point", part="a", warn=True)


def test_draft_is_offered_for_the_vote_until_it_is_put():
    m = drafted()
    sessions = (at_vote(), drafted(), m.give("p01", "put-draft", **seen(m)), adopt(drafted()))
    assert [offered(own, "p01", "put-draft") for own in sessions] == [False, True, False, False]


def test_draft_of_a_postponed_item_is_not_even_proposed():
    m = drafted().give("p01", "postpone-item", item="i2", reason="Chờ số liệu")
    assert m.refused("p01", "put-draft", **seen(m), open=False).code == "item_not_current"
