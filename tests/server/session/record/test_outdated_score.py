"""The report explains a score that rests on other figures than those at the session's end."""

import pytest

from server.session.law.scoring import score_sheet
from tests.server.session.law.scripted import after
from tests.support.sealed import sealed_texts

POINT = "Điểm tự chấm tính theo số liệu lúc chấm: "
THEN = f"{POINT}dự họp 4/6 đồng chí, có vắng không lý do. Số liệu khi kết thúc: "
EXCUSE = "mark-absent p06 with_reason=yes reason=Ốm"


def report_after(steps: str) -> str:
    m = after("online: announced, at 21:00, finish-item i2, postpone-item i3, conclude")
    sheet = score_sheet(m.state, m.now, {})
    m.give("p01", "claim-score", points={line.key: line.most for line in sheet if not line.whole})
    m.give("p01", "agree-score", total=m.state.work.score.total)
    m.play(f"{steps}, at 21:10, read-minutes, agree-minutes, close")
    return sealed_texts(m)[1]


@pytest.mark.parametrize(
    ("steps", "words"),
    [
        ("connect p05, attend p05, dial p06", f"{THEN}dự họp 5/6 đồng chí, không ai vắng không"),
        ("connect p05, attend p05", f"{THEN}dự họp 5/6 đồng chí, có vắng không lý do."),
        (f"dial p05, {EXCUSE}", f"{THEN}dự họp 4/6 đồng chí, không ai vắng không lý do."),
        ("note p04", f"{POINT}0/4 đồng chí được mời phát biểu"),
    ],
)
def test_change_after_the_scoring_is_a_point(steps: str, words: str) -> None:
    assert words in report_after(steps)


@pytest.mark.parametrize("steps", ["at 21:05", EXCUSE])
def test_score_with_the_final_figures_needs_no_explanation(steps: str) -> None:
    assert POINT not in report_after(steps)
