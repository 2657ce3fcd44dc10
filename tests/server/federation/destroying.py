"""Creates each kind of destructible data, and approves its destruction."""

from datetime import UTC, datetime, timedelta

from server.archive.jobs import dispose_due
from server.archive.replicas import ITEMS
from server.recordings.retention.destruction import RecordingDestroyer
from server.secret_ballots.queries import ballots
from server.store.tables.meeting import session
from server.store.tables.oversight import inbox
from tests.server.archive.disposals import KINDS, aged, do
from tests.server.archive.paths import CHECKS
from tests.server.federation import replicated
from tests.server.recordings.retention import destruction
from tests.support import retention
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.replication import settle
from tests.support.snapshots import from_snapshot

CREATE = {
    None: retention.reported,
    "papers": replicated.attachment,
    "documents": replicated.document,
    "ballots": replicated.secret_vote,
}


async def created(pair: Pair, kind: str | None) -> None:
    """Creates this kind of data, and copies it to the committee."""
    await CREATE[kind](pair)
    await settle(pair[0])


async def approved(pair: Pair, item: str) -> None:
    """Creates the data of one of `ITEMS`, and approves its destruction."""
    side, kind = ITEMS[item]
    await from_snapshot(pair, created, kind)
    await approve_destruction(pair, pair[side == "committee"], kind)


async def files(side: Installation, kind: str | None) -> list[str]:
    if kind is None:
        return retention.holding(side, destruction.SEALED)
    if kind == "ballots":
        return list(await side.services.database.read(ballots.of_session, SESSION))
    listed = side.services.blobs.list_folder
    if kind == "papers":
        return [*await listed("document"), *await listed("paper")]
    return await replicated.signed_notices(side)


async def ended_days_ago(pair: Pair, days: int) -> None:
    then = datetime.now(UTC) - timedelta(days=days)
    changes = session.update().values(closed_at=then), inbox.update().values(received_at=then)
    for side, change in zip(pair, changes, strict=True):
        await side.services.database.write(lambda conn, query: conn.execute(query), change)


async def destroy_due(pair: Pair) -> None:
    """Syncs, then runs each side's jobs once, which is enough for all but a cell's recording."""
    await settle(pair[0])
    for side in pair:
        async with retention.peer_client(side) as client:
            await RecordingDestroyer(side.services, client).step()
            await dispose_due(side.services, client)


async def run_jobs(pair: Pair, item: str = "cell-recording") -> None:
    """Runs the jobs as often as the destruction of one of `ITEMS` needs, and syncs the result."""
    if item == "cell-recording":  # the committee first asks for a sample of the files
        await destroy_due(pair)
    await destroy_due(pair)
    await settle(pair[0])


async def approve_destruction(pair: Pair, site: Installation, kind: str | None) -> None:
    await destruction.accepted(pair)
    for side in pair:
        await destruction.without_term(side)
        await destruction.ruled(side, "false", *(f"archive.{name}_permanent" for name in KINDS))
        await destruction.ruled(side, "5", *(f"archive.{name}_years" for name in KINDS))
    asker, base = await replicated.reader_of(site)
    async with asker, await site.officer("administrator") as administrator:
        if kind == "ballots":
            await ended_days_ago(pair, 400)
        if kind:
            await aged(*pair)
            assert await do(asker.request, base, "ask", kind) == "asked"
            ok(
                await administrator.post(
                    f"{CHECKS}/{SESSION}", json={"act": "approve", "kind": kind}
                )
            )
        else:
            assert await destruction.do(asker, base, "ask") == "asked"
            await destruction.seconded(site)
