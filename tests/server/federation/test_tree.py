"""Syncing the tree of Party bodies and binding rulings from province to commune to cells."""

import json
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import httpx
import pytest

from server.accounts.people.roster import eligibility_view
from server.base.names import DEFAULT_INSTALLATION_NAME
from server.base.times import vietnam_day
from server.base.tree import ALWAYS
from server.federation.committee import tree as committee_tree
from server.federation.protocol import tree
from server.federation.queries import register
from server.store import key_values
from server.store.accounts import people
from server.store.accounts.rulings import rules_of_cell
from server.store.bodies import tree as store
from server.store.federation import outbox, peers
from server.store.federation.routing import cells_of_committee
from server.store.tables.federation import peer
from server.worker import Worker
from tests.support.installations import (
    SESSION,
    Installation,
    introduce,
    meeting_of,
    ok,
    pair_committees,
    send_once,
    signed_post,
)
from tests.support.restoring import backed_up, restored
from tests.support.security_log import audit_lines

pytestmark = pytest.mark.slow(slice=11)

LENGTH, SECRET = "session.min_minutes", "online.secret_ballot_allowed"


def today() -> str:
    return vietnam_day(datetime.now(UTC)).isoformat()


@dataclass
class Site:
    """An installation with its administrator signed in."""

    installation: Installation
    http: httpx.AsyncClient

    @property
    def root(self) -> str:
        return self.installation.services.keys.installation_id

    async def read(self, function: Any, *args: Any) -> Any:
        return await self.installation.services.database.read(function, *args)

    async def post(self, body_id: str, act: str, **fields: Any) -> httpx.Response:
        return await self.http.post(f"/api/admin/bodies/{body_id}/{act}", json=fields)

    async def add(self, parent: str, level: str, name: str, code: str = "") -> str:
        return ok(await self.post(parent, "bodies", level=level, name=name, code=code))["id"]

    async def make_province(self) -> None:
        await self.installation.services.database.write(
            store.change_body, self.root, {"level": "province"}
        )

    async def add_cell(self, body_id: str, name: str) -> str:
        fields = {"name": name, "committee": "Đảng ủy xã Thử", "body_id": body_id}
        return ok(await self.http.post("/api/cells", json=fields))["id"]

    async def change(self, body_id: str, act: str, **fields: Any) -> None:
        ok(await self.post(body_id, act, day=today(), document="Quyết định 1", **fields))

    async def rule(
        self, body_id: str, key: str, value: str, binding: bool = False
    ) -> httpx.Response:
        document = {
            "issuer": "Cấp ủy",
            "number": "1-QĐ",
            "date": today(),
            "effective_from": today(),
        }
        settings = [{"key": key, "value": value}]
        return await self.post(body_id, "rulings", settings=settings, binding=binding, **document)

    async def listed(self, body_id: str, key: str = LENGTH) -> Any:
        rules = ok(await self.http.get(f"/api/admin/bodies/{body_id}/rules"))["rules"]
        return next(rule for rule in rules if rule["key"] == key)

    async def body_of(self, cell_id: str, of: Site | None = None) -> str:
        cell = of.root if of else "", cell_id
        return await self.read(store.body_of_cell, cell, vietnam_day(datetime.now(UTC)))

    async def names_above(self, cell_id: str) -> list[str]:
        """Returns the names of the Party bodies above a cell, nearest first, without the root."""
        tree = await self.read(store.tree_on, vietnam_day(datetime.now(UTC)))
        return [tree.bodies[id_].name for id_ in tree.chain(await self.body_of(cell_id))[:-1]]

    async def poll(self, *more: str) -> None:
        await send_once(self.installation.services, "tree", *more)
        for above in await self.read(peers.committees_above):
            assert not await self.read(outbox.waiting, above.id, "tree")


async def site_of(installation: Installation) -> AsyncIterator[Site]:
    async with await installation.officer("administrator") as http:
        yield Site(installation, http)


@pytest.fixture
async def cells(cell_side: Installation) -> AsyncIterator[Site]:
    async for site in site_of(cell_side):
        yield site


@pytest.fixture
async def commune(cell_side: Installation, committee: Installation) -> AsyncIterator[Site]:
    await introduce(cell_side, committee)
    async for site in site_of(committee):
        yield site


@pytest.fixture
async def top(province: Installation) -> AsyncIterator[Site]:
    async for site in site_of(province):
        yield site


async def test_binding_province_ruling_reaches_cell_through_commune(
    cells: Site, commune: Site, top: Site
) -> None:
    paired = await pair_committees(commune.installation, top.installation)
    sibling = await top.add(top.root, "commune", "Đảng ủy xã Bên")
    await cells.add_cell(cells.root, "Chi bộ Một")
    ok(await cells.rule(cells.root, LENGTH, "60"))
    ok(await top.rule(top.root, "floor.seconds", "100"))
    ok(await top.rule(top.root, LENGTH, "100", binding=True))
    ok(await top.rule(sibling, LENGTH, "200", binding=True))

    async def pass_down() -> Any:
        await commune.poll()
        await cells.poll()
        return await cells.listed(cells.root)

    rule = await pass_down()
    assert (rule["value"], rule["body_name"], rule["binding"]) == ("100", "Tỉnh ủy Thử", True)
    received, own = rule["rulings"]
    assert (received["inherited"], own["yields"]) == (True, True)
    assert (await cells.listed(cells.root, "floor.seconds"))["value"] == "300"
    assert len(ok(await cells.http.get("/api/admin/bodies"))["bodies"]) == 1
    for lower in (commune, cells):
        refused = (await lower.rule(lower.root, LENGTH, "99")).json()
        assert refused["code"] == "ruling_looser"
        assert "Tỉnh ủy Thử đã quy định bắt buộc: 100 phút" in refused["message"]
        withdrawal = await lower.post(
            lower.root, f"rulings/{received['id']}/withdraw", reason="Bỏ đi"
        )
        assert withdrawal.status_code == 404

    ok(await commune.rule(commune.root, LENGTH, "110", binding=True))
    assert (await pass_down())["value"] == "110"
    ok(await top.rule(paired, LENGTH, "120", binding=True))
    assert (await pass_down())["value"] == "120"
    ok(await top.rule(paired, LENGTH, "120"))  # no longer binding
    await commune.poll()
    ok(await commune.rule(commune.root, LENGTH, "100"))
    assert (await pass_down())["value"] == "100"
    ok(await top.post(top.root, f"rulings/{received['id']}/withdraw", reason="Ghi nhầm"))
    assert (await pass_down())["value"] == "60"
    assert "Ghi nhầm" in (await cells.read(audit_lines, 1))[0].subject


async def test_first_sync_places_cells_by_body_code_or_name_then_committee_decides(
    cells: Site, commune: Site
) -> None:
    school = await commune.add(commune.root, "base", "Đảng ủy Trường học", "TH")
    clinic = await commune.add(commune.root, "base", "Đảng ủy Y tế Hòa Bình")
    police = await commune.add(commune.root, "base", "Đảng ủy Công an")
    by_code = await cells.add(cells.root, "base", "ĐU Trường", "TH")
    by_name = await cells.add(cells.root, "base", "Đảng ủy y tế Hoà Bình")
    unknown = await cells.add(cells.root, "base", "Đảng ủy Nông trường")
    first, second, third = [
        await cells.add_cell(at, f"Chi bộ {n}") for n, at in enumerate((by_code, by_name, unknown))
    ]
    ok(await commune.rule(police, LENGTH, "150", binding=True))
    await cells.poll("cell_names")
    assert [await commune.body_of(cell, cells) for cell in (first, second, third)] == [
        school,
        clinic,
        commune.root,
    ]
    (unmatched,) = ok(await commune.http.get("/api/admin/unmatched-bodies"))["bodies"]
    assert (unmatched["name"], unmatched["cells"]) == ("Đảng ủy Nông trường", ["Chi bộ 2"])
    assert len(ok(await commune.http.get("/api/admin/bodies"))["bodies"]) == 4
    assert "Công an" not in (await cells.http.get("/api/admin/bodies")).text

    await cells.change(by_name, "cells", cells=[{"cell_id": first}])
    await cells.poll()
    assert await commune.body_of(first, cells) == school
    assert await cells.names_above(first) == ["Đảng ủy Trường học"]

    await commune.change(police, "cells", cells=[{"peer_id": cells.root, "cell_id": third}])
    await commune.change(clinic, "merge", successor_id=school)
    await cells.poll()
    assert await cells.names_above(third) == ["Đảng ủy Công an"]
    assert (await cells.read(people.cell_by_id, third)).committee == "Đảng ủy Công an"
    assert (await cells.listed(await cells.body_of(third)))["value"] == "150"
    assert (await cells.listed(by_code))["value"] == "90"
    assert await cells.body_of(second) == by_code
    listed = ok(await cells.http.get("/api/admin/bodies"))["bodies"]
    assert [(body["id"], body["successor_id"]) for body in listed if body["until"]] == [
        (by_name, by_code)
    ]
    assert not ok(await commune.http.get("/api/admin/unmatched-bodies"))["bodies"]


async def test_peer_can_place_cells_only_within_own_subtree(cells: Site, commune: Site) -> None:
    await commune.make_province()
    ours = await commune.add(commune.root, "commune", "Đảng ủy xã Ta", "TA")
    other = await commune.add(commune.root, "commune", "Đảng ủy xã Bên", "BEN")
    ok(await commune.rule(other, LENGTH, "200", binding=True))
    await commune.installation.services.database.write(
        lambda conn: conn.execute(peer.update().values(body_id=ours))
    )

    async def claim(**body: str) -> httpx.Response:
        defaults = {
            "id": "b",
            "parent": "",
            "level": "commune",
            "name": "",
            "code": "",
            "known_as": "",
        }
        claimed = {"bodies": [defaults | body], "cells": {"c": "b"}}
        request = json.dumps({"nonce": "n", "digest": "", "version": "", "claim": claimed})
        sites = cells.installation, commune.installation
        return await signed_post(
            *sites, tree.PATH, request.encode(), **{"content-type": "application/json"}
        )

    for naming in ({"code": "BEN"}, {"name": "Đảng ủy xã Bên"}, {"known_as": other}):
        answer = ok(await claim(**naming))["body"]
        assert other not in answer
        assert await commune.body_of("c", cells) == ours
    assert (await claim(parent="b")).json()["code"] == "tree_claim_unfit"

    cell = await cells.add_cell(cells.root, "Chi bộ Một")
    ok(await commune.rule(ours, LENGTH, "300", binding=True))
    await cells.poll("cell_names")
    await commune.change(other, "cells", cells=[{"peer_id": cells.root, "cell_id": cell}])
    await cells.poll()
    assert await cells.names_above(cell) == ["Đảng ủy xã Bên"]
    assert (await cells.listed(await cells.body_of(cell)))["value"] == "200"
    assert await cells.read(cells_of_committee, commune.root, vietnam_day(datetime.now(UTC))) == {
        cell
    }


async def test_tree_sync_skips_unchanged_tree_and_ignores_unknown_rules(
    cells: Site, commune: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    ok(await commune.rule(commune.root, LENGTH, "100", binding=True))
    own, answers = committee_tree.binding_rulings, []

    def of_a_later_release(*args: Any) -> list[tree.BindingRuling]:
        answers.append(rulings := own(*args))
        later = [("a", "later.rule", 1), ("b", "floor.seconds", {"least": 1.5}), ("c", SECRET, "x")]
        return rulings + [
            rulings[0].model_copy(update={"id": n, "key": key, "value": value})
            for n, key, value in later
        ]

    monkeypatch.setattr(committee_tree, "binding_rulings", of_a_later_release)
    for _ in range(3):
        await cells.poll()
    assert len(answers) == 1
    assert (await cells.listed(cells.root))["value"] == "100"
    assert (await cells.listed(cells.root, SECRET))["rulings"] == []


async def test_tampered_tree_sync_response_is_ignored(
    cells: Site, commune: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    ok(await commune.rule(commune.root, LENGTH, "100", binding=True))
    monkeypatch.setattr("server.federation.protocol.tree.TreeAnswer", Altered)
    await send_once(cells.installation.services, "tree")
    assert await cells.read(outbox.waiting, commune.root, "tree")
    assert (await cells.listed(cells.root))["value"] == "90"


class Altered(tree.TreeAnswer):
    """A tree sync response whose ruling value was changed after signing, as by a proxy."""

    def __init__(self, **fields: Any) -> None:
        super().__init__(**fields | {"body": fields["body"].replace('"value":100', '"value":10')})


async def test_body_tree_resyncs_after_restore_of_either_side(cells: Site, commune: Site) -> None:
    school = await commune.add(commune.root, "base", "Đảng ủy Trường học", "TH")
    cell = await cells.add_cell(
        ours := await cells.add(cells.root, "base", "Trường", "TH"), "Chi bộ Một"
    )
    sites = [(side, await backed_up(side.installation)) for side in (cells, commune)]
    ok(await commune.rule(school, LENGTH, "100", binding=True))
    await cells.poll()
    for (site, backup), minutes in zip(sites, ("100", "90"), strict=True):
        await restored(site.installation, backup)
        await cells.poll()
        async with await cells.installation.officer("administrator") as http:
            assert (await Site(cells.installation, http).listed(ours))["value"] == minutes
        assert await commune.body_of(cell, cells) == school


@pytest.mark.parametrize("first", ["roster", "head"])
async def test_cell_is_placed_in_tree_before_its_data_is_sent(
    cells: Site, commune: Site, first: str
) -> None:
    school = await commune.add(commune.root, "base", "Đảng ủy Trường học", "TH")
    ours, services = (
        await cells.add(cells.root, "base", "Trường", "TH"),
        cells.installation.services,
    )
    meeting = meeting_of(cells.installation).gather().open()
    await cells.installation.hold(meeting)
    cell = meeting.state.convened.cell_id
    await services.database.write(store.place_cell, ("", cell), ours, ALWAYS)
    if first == "roster":
        member = {"name": "Lò Thị Mai", "phone": "0912000001", "kind": "official"}
        ok(await cells.http.post(f"/api/cells/{cell}/members", json=member))
        await send_once(services, "roster_list", "roster")
        assert await commune.read(register.cell, cells.root, cell)
    else:
        worker = Worker(services, lambda: 0.0)
        await worker.log_heads.send(SESSION)
        await worker.client.close()
        await worker.app.close()
        assert await commune.read(peers.followed_row, cells.root, SESSION)
    assert await commune.read(store.body_of_cell, (cells.root, cell), ALWAYS) == school


async def test_secret_ballot_permission_alarms_if_set_locally_but_not_if_inherited(
    cells: Site, commune: Site
) -> None:
    async def alarmed() -> bool:
        await send_once(cells.installation.services, "secret_ballots")
        return await cells.read(key_values.get, "ruling_missing") is not None

    school = await commune.add(commune.root, "base", "Đảng ủy Trường học", "TH")
    ours = await cells.add(cells.root, "base", "Trường", "TH")
    await cells.add_cell(ours, "Chi bộ Một")
    await cells.add_cell(cells.root, "Chi bộ Hai")
    ok(await commune.rule(school, SECRET, "true", binding=True))
    await cells.poll()
    assert [(await cells.listed(body, SECRET))["value"] for body in (ours, cells.root)] == [
        "true",
        "false",
    ]
    assert not await alarmed()
    ok(await commune.rule(school, SECRET, "false", binding=True))
    assert not await alarmed()
    ok(await cells.rule(cells.root, SECRET, "true"))
    assert await alarmed()


async def test_sync_keeps_cell_moved_by_commune_and_applies_body_merger_by_province(
    cells: Site, commune: Site, top: Site
) -> None:
    paired = await pair_committees(commune.installation, top.installation)
    codes = "A", "B", "C"
    above, between, below = [
        [await site.add(parent, "base", f"Đảng ủy {code}", code) for code in codes]
        for site, parent in ((top, paired), (commune, commune.root), (cells, cells.root))
    ]
    cell = await cells.add_cell(below[0], "Chi bộ Một")
    await cells.add_cell(below[1], "Chi bộ Hai")
    await cells.poll("cell_names")
    await commune.poll()
    await commune.change(between[1], "cells", cells=[{"peer_id": cells.root, "cell_id": cell}])
    await commune.poll()
    assert await commune.body_of(cell, cells) == between[1]
    await top.change(above[1], "merge", successor_id=above[2])
    await commune.poll()
    await cells.poll()
    assert await cells.body_of(cell) == below[2]


async def test_only_a_binding_ruling_from_above_replaces_the_guidance(
    cells: Site, commune: Site
) -> None:
    share, special = "eligibility.threshold", "eligibility.special_circumstances"
    cell = await cells.add_cell(cells.root, "Chi bộ Một")
    for n, why in enumerate(("abroad", "disaster", "none")):
        member = {"name": "Lò Thị Mai", "phone": f"091200077{n}", "circumstance": why}
        ok(await cells.http.post(f"/api/cells/{cell}/members", json={**member, "kind": "official"}))

    async def shown() -> tuple[Any, ...]:
        await cells.poll()
        day = vietnam_day(datetime.now(UTC))
        rows = await cells.read(people.members, cell)
        view = eligibility_view(rows, await cells.read(rules_of_cell, cell, day), day)
        return view.cannot_meet, view.needed, view.share, view.source.split()[0]

    base = await cells.add(cells.root, "base", "Đảng ủy Trường học")
    for site, body, value, binding, code in (
        (cells, cells.root, "1/3", True, "guidance_from_above"),
        (cells, base, "1/3", True, "guidance_from_above"),
        (commune, commune.root, "1/3", False, "rule_fixed"),
        (commune, commune.root, "4/3", True, "guidance_value_unfit"),
    ):
        assert (await site.rule(body, share, value, binding)).json()["code"] == code
    assert (await cells.listed(cells.root, share))["replacement"] is None
    assert await shown() == (2, 2, "quá nửa", "03-HD/TW")

    offered = (await commune.listed(commune.root, share))["replacement"]["choices"]
    assert {"value": ">1/3", "words": "hơn 1/3"} in offered
    ok(await commune.rule(commune.root, share, "1/3", binding=True))
    ok(await commune.rule(commune.root, special, "epidemic", binding=True))
    assert await shown() == (1, 1, "ít nhất 1/3", "1-QĐ")
    assert "03-HD" not in (await cells.http.get("/api/rules")).text
    assert (await cells.listed(cells.root, special))["open_to"] is None

    [ruling] = (await cells.listed(cells.root, share))["rulings"]
    ok(await commune.post(commune.root, f"rulings/{ruling['id']}/withdraw", reason="Ghi nhầm"))
    assert await shown() == (1, 2, "quá nửa", "03-HD/TW")


async def test_cell_without_its_committees_name_takes_it_from_the_pairing(
    cells: Site, commune: Site
) -> None:
    named = await cells.add_cell(cells.root, "Chi bộ Một")
    unnamed = await cells.add_cell(cells.root, "Chi bộ Hai")
    await cells.poll()
    write = cells.installation.services.database.write
    await write(people.change_cell, named, {"committee": "Đảng ủy xã Khác"})
    await write(people.change_cell, unnamed, {"committee": DEFAULT_INSTALLATION_NAME})
    await cells.poll()
    headings = {cell.id: cell.committee for cell in await cells.read(people.cells)}
    assert headings[named] == "Đảng ủy xã Khác"
    assert headings[unnamed] == commune.installation.config.name


async def test_leaders_invitations_wait_for_the_first_ruling(cells: Site, commune: Site) -> None:
    async def awaits_ruling() -> bool:
        return ok(await cells.http.get("/api/admin/first-steps"))["state"]["awaits_ruling"]

    await cells.poll()
    assert await awaits_ruling()
    ok(await commune.rule(commune.root, "factor.passkey_alone", "true", binding=True))
    await cells.poll()
    assert not await awaits_ruling()
