"""A committee pairs with the committee above it."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from server.routes import ROUTES
from server.store.bodies.tree import tree_on
from server.store.federation import peers
from tests.support.installations import Installation, ok, pair_committees, signed_post


async def test_paired_committees_rank_code_issuer_higher_and_refuse_session_data(
    committee: Installation, province: Installation
):
    body_id = await pair_committees(committee, province)
    tree = await province.services.database.read(tree_on, datetime.now(UTC).date())
    assert [(tree.bodies[id_].level, tree.bodies[id_].name) for id_ in tree.chain(body_id)] == [
        ("commune", "Đảng ủy xã Thử"),
        ("province", "Tỉnh ủy Thử"),
    ]
    assert tree.bodies[body_id].peer_id == committee.services.keys.installation_id
    read = committee.services.database.read
    assert [row.name for row in await read(peers.higher_committees)] == ["Tỉnh ủy Thử"]
    assert not await read(peers.committees)
    for sender, receiver in ((committee, province), (province, committee)):
        refused = await signed_post(sender, receiver, "/api/peer/schedule", b"{}")
        assert refused.json()["code"] == "peer_role"

    here, there = await committee.officer("administrator"), await province.officer("administrator")
    async with here, there:
        assert ok(await here.get("/api/installation"))["witness"] is None
        code = ok(await here.post("/api/admin/peers/code"))["code"]
        turned = await there.post("/api/admin/peers", json={"url": committee.url, "code": code})
        assert "cấp ủy cấp trên tạo mã" in turned.json()["message"]


@pytest.mark.logs(
    "peers.accept_lower_committee",
    "peers.confirm_peer_fingerprint",
    "peers.create_enrolment_code",
    "peers.enrol",
    "peers.remove_peer",
)
async def test_committee_pairs_with_one_higher_committee_at_a_time(
    committee: Installation, province: Installation, tmp_path: Path
):
    await pair_committees(committee, province)
    other = Installation.prepare(tmp_path / "other", "committee", "Tỉnh ủy Mới")
    await other.start()
    try:
        with pytest.raises(AssertionError, match="đã báo cáo lên Tỉnh ủy Thử"):
            await pair_committees(committee, other)
        async with await committee.officer("administrator") as admin:
            path = f"/api/admin/peers/{province.services.keys.installation_id}/removal"
            ok(await admin.post(path, json={"reason": "Sáp nhập tỉnh"}))
        await pair_committees(committee, other)
    finally:
        await other.stop()
    above = await committee.services.database.read(peers.higher_committees)
    assert [row.name for row in above] == ["Tỉnh ủy Mới"]


async def test_pairing_with_older_committee_asks_for_upgrade(
    committee: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
):
    """Earlier releases have only the route for cells, and refuse their own kind there."""
    released = [route for route in ROUTES if route.path != "/api/peer/enrol/committee"]
    monkeypatch.setattr("server.app.ROUTES", released)
    old = Installation.prepare(tmp_path / "old", "committee", "Tỉnh ủy Cũ")
    await old.start()
    try:
        with pytest.raises(AssertionError, match="nâng cấp rồi tạo mã mới"):
            await pair_committees(committee, old)
        assert not await old.services.database.read(peers.peers)
    finally:
        await old.stop()
