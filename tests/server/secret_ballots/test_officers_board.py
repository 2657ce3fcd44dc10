"""The officers' board shows the stage of a running secret vote."""

from pathlib import Path

from tests.support.installations import officers_board, send_once
from tests.support.voting_cell import voting_cell


async def test_officer_board_shows_each_stage_of_secret_vote(tmp_path: Path) -> None:
    async with voting_cell(tmp_path) as cell:

        async def shown() -> str:
            await send_once(cell.cell.services)
            (tile,) = (await officers_board(cell.committee.services)).tiles
            return tile.secret_vote

        await cell.propose("classify", "p01")
        await cell.make_key()
        assert await shown() == "ready"
        await cell.on_motion("open-vote")
        await cell.vote([[0]] * 3)
        await cell.work()
        assert await shown() == "running"
        await cell.count()
        assert await shown() == ""
