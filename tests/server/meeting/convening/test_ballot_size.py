"""A draft session warns if a secret ballot would be too large for members' devices."""

from collections.abc import Callable

import pytest

from tests.support.convening import Cell


@pytest.mark.parametrize(
    ("mode", "marks", "warned"), [("online", 167, 1), ("online", 168, 0), ("in_room", 167, 0)]
)
async def test_draft_online_session_warns_if_cell_is_too_large_for_secret_ballot(
    cell: Cell, ruled: Callable[..., None], mode: str, marks: int, warned: int
) -> None:
    values = {"secret_ballot_allowed": "true", "barred_contents": "", "paper_only": ""}
    allowed = [{"key": f"online.{key}", "value": value} for key, value in values.items()]
    document = {"issuer": "Đảng ủy xã", "number": "7-QĐ/ĐU", "date": "2026-01-05"}
    ruling = {"settings": allowed, "effective_from": "2026-01-05", **document}
    await cell.desk("POST", "/api/admin/rulings", ruling)
    ruled(online__secret_ballot_allowed=True, box__most_marks=marks)  # no body may change it
    item = {"kind": "vote", "title": "Xếp loại", "minutes": 10, "motion": "Xếp loại năm 2026."}
    draft = await cell.draft(mode=mode, items=[item | {"decision": "classify_member"}])
    assert len(draft.warnings) == warned
    assert all("nhiều nhất 5 người; chi bộ có 6" in warning for warning in draft.warnings)
