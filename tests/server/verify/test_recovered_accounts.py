"""What the documents and the verdict say of an account that was recovered during a session."""

import pytest

from server.documents.reports.bundle import report_contents
from server.oversight.confirmations.statement import statement_of
from server.verify.verdict.recoveries import sheet_depends_on
from tests.server.verify.answering import (
    ALL,
    YES,
    announced,
    answers,
    cast,
    confirmed,
    ground_of,
    seven,
    split,
)
from tests.server.verify.recovering import recover
from tests.support.meeting import Meeting

SENTENCE_END = "Lò Văn Chung cho biết đã gọi lại và nhận ra giọng, đồng chí Hà Thị Mến đồng ý."


def voted_after_recovery(person: str, in_favour: int) -> Meeting:
    return announced(cast(recover(seven(), person).open_vote(), split(in_favour)))


def codes(meeting: Meeting, *confirming: str) -> set[str]:
    return {row.code for row in answers(meeting, confirmed(*confirming)).witnesses.grounds}


@pytest.mark.parametrize(
    ("person", "in_favour", "decides"),
    [
        ("p04", 4, True),  # the last of the four ballots that are needed
        ("p04", 5, False),
        ("p07", 4, False),  # against a motion that passed
        ("p07", 3, True),  # against a motion that lacked one ballot
        ("p07", 2, False),
        ("p03", 3, False),  # for a motion that failed
    ],
)
def test_result_is_doubted_only_if_the_recovered_ballot_decides_it(person, in_favour, decides):
    verdict = answers(voted_after_recovery(person, in_favour))
    assert verdict.witnesses.tone == ("doubt" if decides else "open")
    assert verdict.intact.tone == "good"
    assert ground_of(verdict.witnesses, "account_recovered").sentence.endswith(SENTENCE_END)
    assert "account_recovered" in {point.code for point in verdict.points}


def test_doubt_ends_only_with_the_members_own_enrolled_device():
    meeting = voted_after_recovery("p04", 4)
    others = confirmed(*(person for person in ALL if person != "p04"))
    assert answers(meeting, others).witnesses.tone == "doubt"
    for way in ("cell_contact", "verified_contact", "call"):
        assert answers(meeting, others | confirmed("p04", way=way)).witnesses.tone == "doubt"
    assert answers(meeting, confirmed(*ALL)).witnesses.tone == "good"


def test_ballot_from_before_the_recovery_raises_no_doubt():
    meeting = cast(seven().open_vote(), split(4))
    assert "recovered_decided" not in codes(announced(recover(meeting, "p04")))


def test_ballot_that_the_recovered_account_replaced_raises_doubt():
    meeting = recover(cast(seven().open_vote(), split(3)), "p07")
    assert "recovered_decided" in codes(announced(meeting.cast("p07", YES)))


@pytest.mark.parametrize(
    ("form", "marks", "seats", "depends"),
    [
        ("question", [[6, 4, 0]], 0, True),
        ("question", [[5, 5, 0]], 0, True),
        ("question", [[7, 3, 0]], 0, False),
        ("question", [[4, 6, 0]], 0, False),
        ("election", [[9], [1]], 1, False),
        ("election", [[6], [4]], 1, True),
        ("election", [[10], [8], [6]], 2, True),  # 7 against 7 for the second seat
        ("election", [[10], [9], [6]], 2, False),
        ("classes", [[10, 0, 0, 0]], 0, False),
        ("classes", [[3, 3, 4, 0]], 0, True),
    ],
)
def test_one_secret_ballot_decides_only_a_close_count_of_ten(form, marks, seats, depends):
    assert sheet_depends_on(1, form, marks, 6, seats) == depends


@pytest.mark.parametrize("is_after_approval", [False, True])
def test_minutes_report_and_members_statement_have_the_recovery(is_after_approval: bool):
    meeting = seven().voted(**split(5))
    if is_after_approval:
        recover(meeting.to_agreement(), "p04").give("p01", "close")
    else:
        recover(meeting, "p04").to_close()
    _, files = report_contents("s1", meeting.entries)
    for name in ("minutes.html", "report.html"):
        assert "Tài khoản của đồng chí Đảng viên 04 được cấp lại" in files[name].decode()
        assert SENTENCE_END in files[name].decode()
    assert statement_of(meeting.state, "p04").for_link().recovered_at
    assert "recovered_at" not in statement_of(meeting.state, "p05").model_dump()
