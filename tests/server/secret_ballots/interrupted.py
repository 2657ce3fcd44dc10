"""One secret vote with an interruption before each of its steps."""

from collections.abc import Awaitable, Callable

from server.secret_ballots.queries import ballots, secrets
from server.store.meeting import cell_boxes
from tests.support.voting_cell import VotingCell

STEPS = (
    *("cert", "polynomial", "verification_key", "signature"),
    *("open", "first ballots", "last ballots", "close", "board", "count", "announce"),
)
Check = Callable[[], Awaitable[bool]]


async def interrupted_vote(
    cell: VotingCell,
    interrupt: Callable[[str], Awaitable[None]],
    work_until: Callable[[Check], Awaitable[None]],
) -> None:
    """Runs a secret vote, calling `interrupt` before each step.

    Asserts the right result, no duplicate log entries and no leftover secrets.
    """

    async def reach(key_round: str) -> None:
        async def reached() -> bool:
            return bool((await cell.status())["round"] == key_round)

        await work_until(reached)

    async def cell_has_shared() -> bool:
        return "cell" not in (await cell.status())["waiting"]

    async def finished() -> bool:
        return not await cell.cell.services.database.read(cell_boxes.all_boxes)

    await cell.propose("classify", "p01", "p02")
    for key_round in STEPS[:4]:
        await reach(key_round)
        await interrupt(key_round)
        await cell.key_round()
    await reach("done")
    await interrupt("open")
    await cell.on_motion("open-vote")
    await interrupt("first ballots")
    await cell.vote([[3, 3], [3, 3]])
    await interrupt("last ballots")
    await cell.vote([[0, 1], [0, 1], [0, 2], [1, None], [0, 1]])
    await interrupt("close")
    await cell.on_motion("close-vote")
    await interrupt("board")
    await work_until(cell_has_shared)
    await cell.open_box()
    await interrupt("count")
    await work_until(finished)
    await interrupt("announce")
    await cell.on_motion("announce")

    assert await cell.sums() == ((4, 1, 0, 0), (0, 3, 1, 0))
    logged = [header["type"] for header in cell.chair.headers]
    kinds = ("box-requested", "box-keyed", "box-ballot", "box-share", "box-counted")
    assert [logged.count(kind) for kind in kinds] == [1, 1, 7, 4, 1]
    for site in (cell.cell, cell.committee):
        services = site.services
        assert await services.database.read(secrets.of_box, services.keys, cell.box) == {}
        assert len(await services.database.read(ballots.hashes, cell.box)) == 5
        assert len(await services.database.read(ballots.of_session, cell.chair.session_id)) == 5
