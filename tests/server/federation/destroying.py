"""Creates each kind of destructible data, and approves its destruction."""

from server.archive.jobs import dispose_due
from server.recordings.retention.destruction import RecordingDestroyer
from tests.server.archive.disposals import KINDS, aged, do
from tests.server.archive.paths import CHECKS
from tests.server.federation import replicated
from tests.server.recordings.retention import destruction
from tests.support import retention
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.replication import settle

CREATE = {
    None: retention.reported,
    "papers": replicated.attachment,
    "documents": replicated.document,
}


async def files(side: Installation, kind: str | None) -> list[str]:
    if kind is None:
        return retention.holding(side, destruction.SEALED)
    listed = side.services.blobs.list_folder
    if kind == "papers":
        return [*await listed("document"), *await listed("paper")]
    return await replicated.signed_notices(side)


async def run_jobs(pair: Pair) -> None:
    for _ in range(2):  # the committee first asks for a sample of the files
        await settle(pair[0])
        for side in pair:
            async with retention.peer_client(side) as client:
                await RecordingDestroyer(side.services, client).step()
                await dispose_due(side.services, client)
    await settle(pair[0])


async def approve_destruction(pair: Pair, site: Installation, kind: str | None) -> None:
    await destruction.accepted(pair)
    for side in pair:
        await destruction.without_term(side)
        await destruction.ruled(side, "false", *(f"archive.{name}_permanent" for name in KINDS))
        await destruction.ruled(side, "5", *(f"archive.{name}_years" for name in KINDS))
    asker, base = await replicated.reader_of(site)
    async with asker, await site.officer("administrator") as administrator:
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
