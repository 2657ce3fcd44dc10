"""Tests that the verifier detects forged attendance and online eligibility."""

from typing import Any

import pytest

from server.session.log.chain import Entry
from server.session.log.events import CheckedIn, Vouched
from tests.support.evidence import faults, forged
from tests.support.meeting import Meeting, meeting


def at_roll_call() -> Meeting:
    m = meeting().gather().open().give("p01", "start-roll-call")
    return m.check_in("p01")


@pytest.mark.parametrize(
    ("place", "how", "fault"),
    [
        ("remote", "secretary", "ghi cách điểm danh không có ở nơi đó"),
        ("in_room", "vouch", "ghi cách điểm danh không có ở nơi đó"),
        ("remote", "vouch", "ghi có mặt khi chủ trì và thư ký chưa cùng xác nhận"),
    ],
)
def test_verifier_flags_check_in_with_impossible_method_or_single_voucher(
    place: Any, how: Any, fault: str
) -> None:
    m = at_roll_call()
    m.append([Vouched("p04", "secretary"), CheckedIn("p04", place, how)], "p03")
    assert faults(m.entries) == [f"Dòng {m.state.seq} (checked-in) {fault}."]


def test_check_in_vouched_by_chair_and_secretary_verifies() -> None:
    m = at_roll_call().give("p03", "vouch", person="p04").give("p01", "vouch", person="p04")
    assert m.state.members["p04"].present
    assert faults(m.entries) == []


@pytest.mark.parametrize("change", [{"eligible": False}, {"cannot_meet": 0}])
def test_online_session_of_ineligible_cell_is_detected(change: dict[str, Any]) -> None:
    def unfit(old: Entry, data: dict[str, Any]) -> bool:
        if old.type == "convened":
            data["eligibility"] |= change
        return True

    expected = "Dòng 1 (convened) ghi rằng chi bộ không đủ điều kiện họp trực tuyến."
    assert expected in faults(forged(meeting().gather().open().entries, unfit))
