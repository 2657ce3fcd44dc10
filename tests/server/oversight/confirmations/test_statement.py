"""The statement of attendance and votes that a member is asked to confirm."""

from dataclasses import replace

import pytest

from server.oversight.confirmations.statement import MemberStatement, statement_of
from tests.support.drafting import LABOUR, LEVY, adopt, at_draft, edited
from tests.support.hall import classified, hall
from tests.support.meeting import AGENDA, at_vote
from voting.signing import statement_hash


def test_confirmation_link_hides_vote_subject_choice_and_counts() -> None:
    m = at_vote().voted(p01="approve", p02="approve", p03="approve", p04="disapprove").to_close()
    against, silent = (statement_of(m.state, person) for person in ("p04", "p05"))
    (vote,) = against.votes
    assert (vote.title, vote.own) == ("Thông qua Nghị quyết tháng 12", "disapprove")
    assert (vote.outcome, vote.in_favour, vote.base) == ("passed", 3, 5)
    assert against.for_link().votes == statement_of(m.state, "p01").for_link().votes
    (bare,) = against.for_link().votes
    assert (bare.title, bare.own, bare.in_favour, bare.outcome) == ("", "voted", None, "passed")
    assert silent.votes[0].own == "none"


def test_removed_members_statement_lists_earlier_voided_vote_but_no_later_ones() -> None:
    m = at_vote().open_vote().cast("p04", "disapprove")
    m.give("p01", "void-vote", motion="m1", reason="Lỗi đường truyền").wait(5)
    m.give("p01", "remove", person="p04", reason="Gây mất trật tự").wait(5)
    m.give("p01", "repeat-vote", motion="m1")
    m.give("p01", "void-vote", motion=m.state.pending.id, reason="Lỗi đường truyền")
    m.give("p01", "abandon", reason="Mất điện cả bản")
    put_out = statement_of(m.state, "p04")
    assert (put_out.part, put_out.completed) == ("put_out", False)
    assert [(vote.own, vote.outcome) for vote in put_out.votes] == [("disapprove", "void")]
    assert put_out.came_at < put_out.left_at < put_out.ended_at
    assert len(statement_of(m.state, "p02").votes) == 2


def test_statement_of_secret_ballot_shows_only_participation() -> None:
    state = classified().closed().state
    assert [vote.own for vote in statement_of(state, "p03").votes] == ["approve", "paper"]
    assert statement_of(state, "p05").votes[1].own == "none"  # attended from afar


@pytest.mark.parametrize(
    ("decision", "contents", "own", "titled"),
    [
        ("ordinary", (), "approve", True),
        ("admit_member", (), "approve", True),
        ("ordinary", ("personnel",), "approve", True),
        ("ordinary", ("state_secret",), "voted", False),
    ],
)
def test_statement_hides_choice_only_on_a_state_secret(
    decision: str, contents: tuple[str, ...], own: str, titled: bool
) -> None:
    m = hall(decision, 5, absent=("p05",), contents=contents, mode="in_room")
    m.openly()
    m.give("p01", "abandon", reason="Mất điện cả bản")
    (vote,) = statement_of(m.state, "p02").votes
    assert (vote.own, bool(vote.title)) == (own, titled)
    absent = statement_of(m.state, "p05")
    assert (absent.part, absent.came_at, absent.votes) == ("absent", None, ())


def test_statement_does_not_truncate_long_motion() -> None:
    text = "Thông qua kế hoạch sửa đường của bản. " * 50 + "Mỗi hộ nộp 5 triệu đồng."
    m = at_vote(items=(AGENDA[0], replace(AGENDA[1], motion=text), AGENDA[2]))
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    assert statement_of(m.state, "p02").votes[0].title == text


def test_signed_statement_holds_the_adopted_text_and_a_link_hides_it() -> None:
    def statement_with(point: str):
        m = at_draft()
        adopt(m.give("p01", "edit-draft", **edited(m, "levy", point)))
        return statement_of(m.give("p01", "abandon", reason="Mất điện cả bản").state, "p02")

    statement, other = statement_with(LABOUR), statement_with(f"{LEVY} Nộp ngay.")
    adopted = statement.votes[0].adopted
    assert (adopted.parts[1].label, adopted.parts[1].text) == ("2.", LABOUR)
    assert (adopted.tasks[0].name, adopted.tasks[0].due) == ("Đảng viên 04", "2026-12-20")
    assert statement.digest != other.digest
    assert statement.for_link().digest == other.for_link().digest


def test_statement_names_the_winners_and_a_link_hides_them() -> None:
    m = hall("elect_committee", 7).propose("secretary", "p03", "p04").board()
    m.on_paper([2], [5])
    statement = statement_of(m.give("p01", "abandon", reason="Mất điện cả bản").state, "p02")
    shown = [(row.name, row.result, row.votes) for row in statement.votes[-1].people]
    assert shown == [("Đảng viên 03", "not_elected", 2), ("Đảng viên 04", "elected", 5)]
    assert statement.for_link().votes[-1].people is None


def test_device_shows_time_present_reason_and_words_and_a_link_only_the_released_fields() -> None:
    m = at_vote().give("p03", "note", item="i2", person="p04", text="Nên lùi một tháng.")
    m.wait(20 * 60).drop("p04").wait(9 * 60).open_vote()
    m.cast("p01", "approve").cast("p02", "approve").wait(60)
    m.give("p01", "close-vote", motion="m1", despite_disconnected=True)
    m.give("p01", "announce", motion="m1").to_close()
    statement = statement_of(m.state, "p04")
    record = statement.record
    assert (record.minutes, record.session_minutes, len(record.absences)) == (20, 30, 1)
    assert record.circumstance == "work_far_from_home"
    assert [(row.kind, row.text) for row in record.words] == [("opinion", "Nên lùi một tháng.")]
    missed = [statement_of(m.state, f"p0{n}").votes[0].missed for n in (2, 3, 4, 6)]
    assert missed == [None, "by_choice", "unable", None]  # p06 has no vote

    link = statement.for_link().model_dump(mode="json")
    assert "record" not in link
    assert link["votes"][0].keys() == {"at", "title", "own", "outcome", "in_favour", "base"}
    assert MemberStatement.model_validate(link).digest == statement_hash(link)


def test_only_counters_are_shown_the_tally_sheet() -> None:
    state = classified().closed().state
    counter, voter = statement_of(state, "p06"), statement_of(state, "p03")
    assert [row.marks for row in counter.votes[1].count.rows] == [(4, 2, 0, 0), (1, 4, 1, 0)]
    assert voter.votes[1].count is counter.for_link().votes[1].count is None
