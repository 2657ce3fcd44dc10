"""Lawfully destroyed data stays destroyed after either side restores a backup."""

import json
from datetime import timedelta

import pytest

from server.archive.jobs import dispose_due
from server.archive.replicas import ITEMS, PATH
from server.recordings.retention.destruction import RecordingDestroyer
from server.store.archive import disposals
from server.store.archive import retention as store
from tests.server.archive.disposals import KINDS, aged, do
from tests.server.archive.paths import CHECKS
from tests.server.federation import replicated
from tests.server.recordings.retention import destruction
from tests.support import retention
from tests.support.installations import SESSION, Installation, Pair, ok, signed_post
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored, reviewed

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


@pytest.mark.parametrize("item", ITEMS)
async def test_destruction_waits_for_review_outlasts_restores_and_spares_peers_copy(
    pair: Pair, item: str
):
    side, kind = ITEMS[item]
    site, other = pair if side == "cell" else reversed(pair)
    empty = await backed_up(site, name="empty")
    await CREATE[kind](pair)
    await settle(pair[0])
    full, others = [await backed_up(peer, timedelta(0)) for peer in (site, other)]
    await approve_destruction(pair, site, kind)
    before = sorted(await files(site, kind))
    for unreviewed in pair if side == "cell" else [site]:
        await restored(unreviewed, await backed_up(unreviewed, timedelta(0), "approved"))
        await run_jobs(pair)
        assert sorted(await files(site, kind)) == before != []
        reviewed(unreviewed)
    await run_jobs(pair)
    assert await files(site, kind) == []

    await restored(other, others)  # which loses the record, and must get it again
    await settle(pair[0])
    if item == "cell-recording":
        assert await other.services.database.read(store.certificates, SESSION)
    for backup in (full, empty):
        await restored(site, backup)
        assert bool(await files(site, kind)) == (backup == full)
        reviewed(site)
        await run_jobs(pair)
        assert await files(site, kind) == []
    assert await files(other, kind)


async def test_cell_cannot_forge_committee_destruction_record(pair: Pair):
    await replicated.attachment(pair)
    await settle(pair[0])
    await approve_destruction(pair, pair[1], "documents")
    await run_jobs(pair)
    sealed = await pair[0].services.database.read(
        disposals.peers_record, SESSION, "committee-documents"
    )
    for item in ("committee-papers", "committee-recording", "other"):
        body = json.dumps({"sealed": sealed}).encode()
        answer = await signed_post(*pair, f"{PATH}/{SESSION}/{item}", body)
        assert answer.json()["code"] == "not_our_words"
    await run_jobs(pair)
    assert await files(pair[1], "papers")
