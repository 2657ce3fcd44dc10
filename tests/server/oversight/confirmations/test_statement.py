"""What a member is shown of a session, and what never."""

from dataclasses import replace

import pytest

from server.oversight.confirmations.statement import statement_of
from tests.support.hall import classified, hall
from tests.support.meeting import AGENDA, at_vote


def test_a_link_shows_neither_subject_nor_choice_nor_figures() -> None:
    m = at_vote().voted(p01="approve", p02="approve", p03="approve", p04="disapprove").to_close()
    against, silent = (statement_of(m.state, one) for one in ("p04", "p05"))
    (vote,) = against.votes
    assert (vote.title, vote.own) == ("Thông qua Nghị quyết tháng 12", "disapprove")
    assert (vote.outcome, vote.in_favour, vote.base) == ("passed", 3, 5)
    assert against.for_link().votes == statement_of(m.state, "p01").for_link().votes
    (bare,) = against.for_link().votes
    assert (bare.title, bare.own, bare.in_favour, bare.outcome) == ("", "voted", None, "passed")
    assert silent.votes[0].own == "none"


def test_a_voided_vote_is_stated_and_one_after_being_put_out_is_not() -> None:
    m = at_vote().open_vote().cast("p04", "disapprove")
    m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền").wait(5)
    m.give("p01", "remove", person="p04", reason="Gây mất trật tự").wait(5)
    m.give("p01", "repeat-vote", motion="m1")
    m.give("p01", "void-vote", motion=m.state.pending.id, reason="Lỗi đường truyền")
    m.give("p01", "abandon", reason="Mất điện cả bản")
    put_out = statement_of(m.state, "p04")
    assert (put_out.part, put_out.completed) == ("put_out", False)
    assert [(one.own, one.outcome) for one in put_out.votes] == [("disapprove", "void")]
    assert put_out.came_at < put_out.left_at < put_out.ended_at
    assert len(statement_of(m.state, "p02").votes) == 2


def test_a_secret_ballot_shows_only_who_was_there() -> None:
    state = classified().closed().state
    assert [one.own for one in statement_of(state, "p03").votes] == ["voted", "paper"]
    assert statement_of(state, "p05").votes[1].own == "none"  # attended from afar


@pytest.mark.parametrize(
    ("decision", "contents", "own", "titled"),
    [
        ("ordinary", (), "approve", True),
        ("admit_member", (), "voted", True),
        ("ordinary", ("personnel",), "voted", True),
        ("ordinary", ("state_secret",), "voted", False),
    ],
)
def test_a_choice_about_people_or_a_secret_is_never_shown(
    decision: str, contents: tuple[str, ...], own: str, titled: bool
) -> None:
    m = hall(decision, 5, absent=("p05",), contents=contents, mode="in_room")
    m.openly()
    m.give("p01", "abandon", reason="Mất điện cả bản")
    (vote,) = statement_of(m.state, "p02").votes
    assert (vote.own, bool(vote.title)) == (own, titled)
    absent = statement_of(m.state, "p05")
    assert (absent.part, absent.came_at, absent.votes) == ("absent", None, ())


def test_a_long_motion_is_shown_to_its_end() -> None:
    text = "Thông qua kế hoạch sửa đường của bản. " * 50 + "Mỗi hộ nộp 5 triệu đồng."
    m = at_vote(items=(AGENDA[0], replace(AGENDA[1], motion=text), AGENDA[2]))
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    assert statement_of(m.state, "p02").votes[0].title == text
