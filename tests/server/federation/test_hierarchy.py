"""A committee pairs with the committee above it."""

from datetime import UTC, datetime

from server.store.bodies.tree import tree_on
from server.store.federation import peers
from tests.server.federation.installations import Installation, ok, pair_committees, signed_post


async def test_the_committee_that_made_the_code_is_the_higher_and_gets_no_sessions(
    committee: Installation, province: Installation
):
    body_id = await pair_committees(committee, province)
    tree = await province.services.database.read(tree_on, datetime.now(UTC).date())
    assert [(tree.bodies[one].level, tree.bodies[one].name) for one in tree.chain(body_id)] == [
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
