"""Legal holds and withdrawn requests come back after a restore, and its review names them."""

from datetime import UTC, datetime, timedelta

import pytest

from server.archive.replicas import ITEMS
from server.ops.backup.copy_marker import StillACopy
from server.ops.backup.restored_copy import confirm_review, take_over
from server.store.archive import disposals
from server.store.archive import retention as store
from tests.server.federation import replicated
from tests.server.federation.destroying import (
    approved,
    files,
    run_jobs,
)
from tests.support.installations import SESSION, Installation, Pair, ok, send_once
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored
from tests.support.snapshots import from_snapshot

REVIEW = "/api/admin/restore-review"


async def decide(site: Installation, kind: str | None, act: str, reason: str = "Có đơn") -> None:
    keeper, base = await replicated.reader_of(site)
    path, more = (f"{base}/disposal", {"kind": kind}) if kind else (f"{base}/keeping", {})
    async with keeper:
        ok(await keeper.post(path, json={"act": act, "reason": reason, **more}))


@pytest.mark.parametrize(
    ("item", "act", "sentence"),
    [
        ("cell-recording", "hold", "không cho hủy: bản ghi của buổi “Sinh hoạt"),
        ("committee-papers", "withdraw", "Đã rút đề nghị hủy: tài liệu của buổi “Sinh hoạt"),
        ("committee-ballots", "hold", "không cho hủy: phiếu kín của buổi “Sinh hoạt"),
    ],
    ids=["hold", "withdrawal", "hold on ballots"],
)
async def test_review_waits_for_the_peer_that_returns_what_stops_a_destruction(
    pair: Pair, item: str, act: str, sentence: str
):
    side, kind = ITEMS[item]
    site = pair[side == "committee"]
    await from_snapshot(pair, approved, item)
    backup, before = await backed_up(site, timedelta(0)), sorted(await files(site, kind))
    await decide(site, kind, act)
    await settle(pair[0])

    assert "Đã duyệt hủy" in await restored(site, backup)
    take_over(site.config, datetime.now(UTC), allow_sign_in=True)
    with pytest.raises(StillACopy, match="--without-peers"):
        confirm_review(site.config, datetime.now(UTC))
    async with await site.officer("administrator") as administrator:
        assert (await administrator.post(REVIEW, json={})).json()["code"] == "review_waits"
        await settle(pair[0])
        page = (await administrator.get(REVIEW)).text
        for shown in (page, take_over(site.config, datetime.now(UTC))):
            assert sentence in shown
            assert "Đã duyệt hủy" not in shown
            assert "đã nhận lại hồ sơ" not in shown
        assert not ok(await administrator.post(REVIEW, json={}))["pending"]
    await run_jobs(pair, item)
    assert sorted(await files(site, kind)) == before != []


async def test_holds_apply_before_their_session_is_back_and_keep_their_reason(pair: Pair):
    cell, committee = pair
    empty, reason = await backed_up(committee), "ệ" * 500
    await replicated.attachment(pair)
    await settle(cell)
    for kind in (None, "papers", "documents"):
        await decide(committee, kind, "hold", reason)
    await decide(committee, "papers", "release")
    await settle(cell)

    await restored(committee, empty)
    await send_once(cell.services, "comparison", "access_check")
    read = committee.services.database.read
    assert await read(store.subject, SESSION) is None
    async with await committee.officer("administrator") as administrator:
        ok(await administrator.post(REVIEW, json={}))
        assert await read(disposals.on_hold, "installation1") == [SESSION]
        assert await read(disposals.on_hold, "another") == []
        ok(await administrator.get("/api/admin/recordings"))
        await settle(cell)
        page = (await administrator.get(REVIEW)).text
    assert "văn bản của buổi “Sinh hoạt" in page
    assert "đã nhận lại hồ sơ: Chi bộ" in page
    assert (await read(store.get_row, SESSION)).hold["reason"] == reason
    assert (await read(disposals.get_disposal, SESSION, "documents")).hold["reason"] == reason
    assert (await read(disposals.get_disposal, SESSION, "papers")).hold is None
