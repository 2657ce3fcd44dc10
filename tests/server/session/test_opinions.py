"""Whoever the minutes quote has an opinion on record, for the score and the officer's figures."""

from dataclasses import replace

import pytest

from server.oversight.desk.figures import compute_figures
from server.session.law.drafts import circulate
from server.session.law.scoring import score_sheet
from tests.support import drafting
from tests.support.meeting import AGENDA, Meeting, convened


def at_draft(law: int = 5) -> Meeting:
    m = Meeting(replace(convened(items=AGENDA[:2]), law=law))
    m.append(circulate(m.state, "p01", "i2", drafting.TEXT), "p01")
    return m.gather().open().roll_call().to_items().to_vote()


def amendment(m: Meeting) -> None:
    drafting.amend(m, "p04").give("p01", "set-aside-amendment", amendment="a1")


def requested_edit(m: Meeting) -> None:
    m.give("p03", "edit-draft", **drafting.edited(m, "levy", drafting.LABOUR), asked_by="p04")


def petition(m: Meeting) -> None:
    m.give("p03", "petition", person="p04", text="Xin hỗ trợ ống nước.")


def withdrawn_petition(m: Meeting) -> None:
    petition(m)
    m.give("p03", "withdraw-petition", petition="k1")


def scored_speakers(m: Meeting) -> int:
    """Claims the score, lets the verifier check it, and returns its number of speakers."""
    m.give("p01", "finish-item", item="i2").give("p01", "conclude", text="Xong.")
    points = {line.key: 0 for line in score_sheet(m.state, m.now, {}) if not line.whole}
    m.give("p01", "claim-score", points=points)
    drafting.holds(m)
    assert m.state.work.score
    return next(line.part for line in m.state.work.score.lines if line.key == "speakers")


@pytest.mark.parametrize(
    ("act", "law", "speakers"),
    [
        (amendment, 5, 1),
        (requested_edit, 5, 1),
        (petition, 5, 1),
        (withdrawn_petition, 5, 0),
        (amendment, 4, 0),
    ],
)
def test_quoted_member_counts_as_a_speaker(act, law, speakers):
    m = at_draft(law)
    act(m)
    assert scored_speakers(drafting.adopt(m)) == speakers
    figures = compute_figures(m.give("p01", "abandon", reason="Mất điện").state)
    assert figures.figures.speakers == speakers
    assert len(figures.undiscussed) == 1 - speakers


def test_objection_is_an_opinion():
    m = at_draft()
    m.give("p01", "put-draft", **drafting.seen(m))
    assert m.state.pending
    m.give("p05", "object", motion=m.state.pending.id, text="Chưa đọc xong.")
    assert scored_speakers(drafting.decide(m, passes=True)) == 1
