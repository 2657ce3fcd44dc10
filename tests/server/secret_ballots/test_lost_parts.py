"""What the chair sees when a counting board member's device lacks its part of the key."""

from pathlib import Path

import pytest

from server.demo.headless import ServerRefused
from tests.support.voting_cell import PATIENCE, VotingCell, voting_cell


async def report(cell: VotingCell, person: str, held: bool) -> str:
    """Reports whether a device has its key part; returns the code that blocks the chair."""
    await cell.phones[person].member.send(f"boxes/{cell.box}/part", None, {"held": held})
    await cell.chair.until(
        lambda view: (person in view["motions"][-1]["box"]["without_part"]) != held, PATIENCE
    )
    return str((cell.chair.view["next"]["blocked"] or {}).get("code", ""))


async def test_chair_is_told_of_lost_ballot_key_parts_and_remedy(tmp_path: Path) -> None:
    async with voting_cell(tmp_path) as cell:
        await cell.propose("classify", "p01", "p02")
        with pytest.raises(ServerRefused) as outsider:
            await report(cell, "p01", False)
        assert outsider.value.code == "box_board_only"
        assert await report(cell, "p03", False) == "box_parts_lost"  # the key needs them all
        await cell.make_key()
        assert await report(cell, "p03", False) == ""
        assert await report(cell, "p04", False) == "box_parts_lost"
        with pytest.raises(ServerRefused, match="chuẩn bị lại hòm phiếu"):
            await cell.on_motion("open-vote")

        await cell.on_motion("request-box")
        await cell.make_key()
        assert cell.motion["box"]["without_part"] == []
        await cell.on_motion("open-vote")
        await cell.vote([[0, 1]] * 3)
        await cell.on_motion("close-vote")
        await cell.work()
        assert await report(cell, "p04", False) == "box_not_opened"
        assert await report(cell, "p05", False) == "box_parts_lost_closed"
        assert "hủy rồi bỏ phiếu lại" in cell.chair.view["next"]["blocked"]["remedy"]
        assert await report(cell, "p05", True) == "box_not_opened"  # back on the first device
