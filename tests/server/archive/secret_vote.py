"""A secret vote on both real servers, up to the committee's receipt for its report."""

from server.documents.reports import queries as reports_queries
from tests.support.voting_cell import VotingCell
from tests.support.waiting import until


async def secret_vote_reported(held: VotingCell) -> None:
    """Holds a secret vote on rating p01, and waits until the committee has the report."""
    await held.propose("classify", "p01")
    await held.make_key()
    await held.on_motion("open-vote")
    await held.vote([[0], [1], [1], [1]])
    await held.count()
    await held.on_motion("announce")
    await held.give("finish-item", item="i1")
    await held.give("conclude", text="Xong.")
    await held.give("read-minutes")
    await held.give("agree-minutes", minutes_hash=(await held.state()).minutes_hash)
    await held.give("close")

    async def acknowledged() -> bool:
        return not await held.cell.services.database.read(reports_queries.unreported)

    async with held.cell.worker():
        await until(acknowledged)
