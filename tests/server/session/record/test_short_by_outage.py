"""The time that our outage took is no length, and is not held against the cell."""

from collections.abc import Callable

import pytest

from server.documents.reports.bundle import log_as_jsonl
from server.oversight.desk.anomalies import AnomalyThresholds, figure_grounds
from server.oversight.desk.figures import compute_figures
from server.oversight.register.grounds import length_grounds
from server.oversight.register.session_claims import read_claims
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.session.record.two_sittings import MINUTE, begun, broken_off
from tests.server.verify.answering import answers
from tests.support.evidence import faults
from tests.support.hall import people
from tests.support.meeting import Meeting
from tests.support.scored import closed
from tests.support.sealed import sealed_texts


def down(m: Meeting, minutes: int) -> Meeting:
    return m.server_down(minutes * MINUTE).connect(*people(1, 6))


def in_this_sitting(minutes: int) -> Meeting:
    return closed(down(begun().wait(20 * MINUTE), minutes))


def in_an_earlier_sitting(minutes: int) -> Meeting:
    return closed(begun(broken_off(down(begun().item("i1"), minutes))).wait(20 * MINUTE))


def complaints(m: Meeting) -> set[str]:
    rules = m.state.rules
    grounds = (
        *answers(m).lawful.grounds,
        *figure_grounds(compute_figures(m.state), [], AnomalyThresholds.from_rules(rules)),
        *length_grounds(
            read_claims(read_log(log_as_jsonl(m.entries).splitlines(), Findings())), rules
        ),
    )
    return {row.key for row in grounds if "short" in row.key and "notice" not in row.key}


def length_line(m: Meeting) -> tuple[int, int]:
    (line,) = (line for line in m.state.work.score.lines if line.key == "length")
    return line.part, line.points


@pytest.mark.parametrize("held", [in_this_sitting, in_an_earlier_sitting])
def test_session_that_only_the_outage_made_short_is_not_blamed(
    held: Callable[[int], Meeting],
) -> None:
    m = held(70)
    report = sealed_texts(m)[1]
    assert "là 21 phút. Cộng cả thời gian máy chủ ngừng hoạt động thì đủ mức 90 phút" in report
    assert "21 phút, cần 90, thời gian máy chủ ngừng hoạt động không bị trừ điểm" in report
    assert "ngắn hơn" not in report
    assert complaints(m) == {"session.short_by_outage"}
    assert length_line(m) == (21, 5)
    assert compute_figures(m.state).figures.minutes == 21
    assert faults(m.entries) == []


@pytest.mark.parametrize("held", [in_this_sitting, in_an_earlier_sitting])
def test_session_that_is_short_even_with_the_outage_stays_short(
    held: Callable[[int], Meeting],
) -> None:
    m = held(40)
    assert "21 phút, ngắn hơn mức 90 phút" in sealed_texts(m)[1]
    assert complaints(m) == {"session.short", "figures.short"}
    assert length_line(m) == (21, 3)
    assert faults(m.entries) == []
