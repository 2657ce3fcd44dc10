"""Lawfully destroyed data stays destroyed after either side restores a backup."""

import json
from datetime import timedelta

import pytest

from server.archive.replicas import ITEMS, PATH
from server.store.archive import disposals
from server.store.archive import retention as store
from tests.server.federation.destroying import (
    CREATE,
    approve_destruction,
    created,
    destroy_due,
    files,
    run_jobs,
)
from tests.support.installations import SESSION, Pair, signed_post
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored, reviewed
from tests.support.snapshots import from_snapshot


@pytest.mark.parametrize(
    "item",
    [
        pytest.param(item, marks=() if "recording" in item else pytest.mark.slow(slice=16))
        for item in ITEMS
    ],
)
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
    unreviewed_sites = pair if side == "cell" else [site]
    for unreviewed in unreviewed_sites:
        await restored(unreviewed, await backed_up(unreviewed, timedelta(0), "approved"))
        await run_jobs(pair, item)
        assert sorted(await files(site, kind)) == before != []
        reviewed(unreviewed)
    await run_jobs(pair, item)
    assert await files(site, kind) == []

    await restored(other, others)  # which loses the record, and must get it again
    await settle(pair[0])
    if item == "cell-recording":
        assert await other.services.database.read(store.certificates, SESSION)
    for backup in (full, empty):
        await restored(site, backup)
        assert bool(await files(site, kind)) == (backup == full)
        reviewed(site)
        await run_jobs(pair, item)
        assert await files(site, kind) == []
    assert await files(other, kind)


async def test_cell_cannot_forge_committee_destruction_record(pair: Pair):
    await from_snapshot(pair, created, "papers")
    await approve_destruction(pair, pair[1], "documents")
    await run_jobs(pair, "committee-documents")
    sealed = await pair[0].services.database.read(
        disposals.peers_record, SESSION, "committee-documents"
    )
    for item in ("committee-papers", "committee-recording", "other"):
        body = json.dumps({"sealed": sealed}).encode()
        answer = await signed_post(*pair, f"{PATH}/{SESSION}/{item}", body)
        assert answer.json()["code"] == "not_our_words"
    await destroy_due(pair)
    assert await files(pair[1], "papers")
