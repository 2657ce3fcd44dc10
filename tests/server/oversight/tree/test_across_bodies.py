"""Access grants, officer assignments and dispatches across the tree of Party bodies."""

from collections.abc import AsyncIterator
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest

from server.base.times import vietnam_day
from server.notebook.notices import queries as notices_queries
from server.notebook.notices.tables import NoticeReportRow
from server.store.bodies.tree import place_cell
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import has_valid_signature, parse_dispatch
from server.store.federation.dispatch_models import Dispatch
from tests.server.oversight.tree.province import ONLY_PERMISSION, PEER, Province, running_province
from tests.server.route_walk import REACHED
from tests.support.site import Browser

SEND = "/api/officer/dispatches"


@pytest.fixture
async def province(tmp_path: Path) -> AsyncIterator[Province]:
    async with running_province(tmp_path) as site:
        yield site


def officers(province: Province, *keys: str) -> list[Browser]:
    return [province.people["officer", key] for key in keys]


def cell(key: str) -> dict[str, str]:
    return {"peer_id": PEER, "cell_id": f"cell-{key}"}


async def refusal(who: Browser, path: str, body: Any = None, method: str = "POST") -> str:
    return str((await who(method, path, body)).json().get("code"))


async def dossier(who: Browser, session: str) -> int:
    path = f"/api/officer/sessions/session-{session}"
    return (await who("GET", path, headers=ONLY_PERMISSION)).status_code


async def review(who: Browser, session: str) -> int:
    path, body = (
        f"/api/officer/sessions/session-{session}/review",
        {"accept": True, "note": "", "sha256": ""},
    )
    return (await who("POST", path, body, headers=ONLY_PERMISSION)).status_code


async def found_by(who: Browser) -> set[str]:
    reach = await who.ok("POST", "/api/search", {"text": "lam duong"})
    return {hit["session_id"].removeprefix("session-") for hit in reach["hits"]}


async def move(province: Province, key: str, to: str) -> None:
    moved = (PEER, f"cell-{key}"), province.body(to), vietnam_day(province.clock())
    await province.services.database.write(place_cell, *moved)


async def sent(province: Province, kind: str) -> dict[str, Dispatch]:
    """Returns the latest dispatch of this kind to each cell, by cell."""
    envelopes = await province.services.database.read(dispatches.find, kind=kind)
    assert all(map(has_valid_signature, envelopes))
    return {row.cell_id.removeprefix("cell-"): row for row in map(parse_dispatch, envelopes)}


async def test_higher_officer_needs_lower_committees_grant_to_read_dossier(province: Province):
    top, east, base, west = officers(province, "province", "east", "base", "west")
    ask = {"session_id": "session-base", "purpose": "Giám sát"}
    assert await refusal(west, "/api/officer/grants", ask) == "not_found"
    of_cell = {**cell("base"), "purpose": "Giám sát"}
    assert await refusal(west, "/api/officer/grants", of_cell) == "not_found"
    grants = (await top.ok("POST", "/api/officer/grants", ask))["grants"]
    grant = next(row for row in grants if row["purpose"] == "Giám sát")
    decision = f"/api/grants/{grant['id']}/decision"
    until = {"until": str(vietnam_day(province.clock()))}
    assert await refusal(top, decision, until) == "grant_of_others"
    assert await refusal(east, decision, until) == "grant_of_others"
    assert await refusal(province.people["administrator", "west"], decision, until) == "not_found"
    assert await dossier(top, "base") == 403

    decided = (await base.ok("POST", decision, until))["grants"]
    assert [row["from_body"] for row in decided if row["id"] == grant["id"]] == ["Tỉnh ủy"]
    assert (await dossier(top, "base"), await dossier(top, "east")) == (REACHED, 403)
    assert await review(top, "base") == 403
    tasks = (await top.ok("GET", "/api/officer/tasks"))["tasks"]
    assert [row["session_id"] for row in tasks] == ["session-province"]

    grants = (await east.ok("POST", "/api/officer/grants", of_cell))["grants"]
    grant = next(row for row in grants if row["purpose"] == "Giám sát")
    decision = f"/api/grants/{grant['id']}/decision"
    await province.people["administrator", "base"].ok("POST", decision, until)
    assert await dossier(east, "base") == REACHED
    await move(province, "base", "west")
    assert await dossier(east, "base") == 403, "the grant lapses; the figures of its time stay"


async def test_transferred_cell_is_reviewed_by_new_committee_despite_old_assignment(
    province: Province,
) -> None:
    east, colleague, west = officers(province, "east", "merged", "west")
    administrator, path = province.people["administrator", "east"], "/api/admin/followers"
    for key, who, code in (
        ("east", "officer-west", "not_an_officer"),
        ("east", "officer-province", "not_an_officer"),
        ("west", "officer-west", "not_found"),
    ):
        assert await refusal(administrator, path, {**cell(key), "officers": [who]}, "PUT") == code
    await administrator.ok("PUT", path, {**cell("east"), "officers": ["officer-east"]})
    assert (await dossier(east, "east"), await dossier(colleague, "east")) == (REACHED, 403)

    await move(province, "east", "west")
    assert await review(west, "east") == REACHED
    assert await review(east, "east") == 403
    assert (await dossier(east, "east"), await dossier(colleague, "east")) == (REACHED, 403)
    register = f"/api/officer/cells/{PEER}/cell-east/register"
    assert (await east("GET", register)).status_code == 403
    assert (await west("GET", register)).status_code == 200
    tiles = (await east.ok("GET", "/api/officer/board"))["tiles"]
    assert [tile["name"] for tile in tiles] == ["Chi bộ merged"]


async def test_search_returns_only_sessions_officer_may_read(
    province: Province, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def unchanged(*_: Any) -> list[str]:  # the reports have no logs to check against
        return []

    monkeypatch.setattr("server.oversight.desk.api.check_index", unchanged)
    assert [await found_by(user) for user in officers(province, "province", "east", "west")] == [
        {"province"},
        {"east", "merged", "before"},
        {"west", "before", "after"},
    ]


async def test_statistics_list_session_under_committee_its_cell_then_belonged_to(
    province: Province,
) -> None:
    """Monthly totals and signed summaries attribute sessions in the same way."""
    (above,) = officers(province, "province")
    years = {vietnam_day(province.clock() - timedelta(days=back)).year for back in (1, 15)}

    async def listed(body: str) -> dict[str, str]:
        paths = (f"/api/officer/periods/{y}/figures?body={province.body(body)}" for y in years)
        rows = [row for path in paths for row in (await above.ok("GET", path))["sessions"]]
        assert {row["review"] for row in rows if not row["readable"]} == {None}
        return {x["session_id"]: x["body_name"] for x in rows if x["cell_id"] == "cell-moved"}

    assert await listed("east") == {"session-before": "Đảng ủy east"}
    assert await listed("west") == {"session-after": "Đảng ủy west"}


async def test_lower_committee_cannot_override_higher_permit_or_revocation(
    database_url: str, tmp_path: Path
) -> None:
    async with running_province(tmp_path / "data", database_url) as province:
        top, east = officers(province, "province", "east")
        listed = await top.ok("GET", "/api/officer/cells")
        assert [row["name"] for row in listed["cells"]] == ["Chi bộ province"]
        assert [(row["name"], row["cells"]) for row in listed["bodies"]] == [
            ("Đảng ủy east", 3),
            ("Đảng ủy west", 2),
        ]
        until = str(vietnam_day(province.clock()) + timedelta(days=30))
        permit = {"kind": "permit", "title": "Đồng ý", "number": "01-CV/TU", "until": until}
        whole = {"bodies": [province.body("east")]}
        for to in ({"bodies": [province.body("west")]}, {"cells": [cell("moved")]}):
            assert await refusal(east, SEND, permit | to) == "dispatch_cell"
        assert await refusal(east, SEND, permit) == "dispatch_nobody"
        for _ in range(2):
            await top.ok("POST", SEND, permit | whole)
        issuers = {key: row.issuer for key, row in (await sent(province, "permit")).items()}
        assert issuers == dict.fromkeys(("east", "merged", "base"), "Tỉnh ủy")

        url = f"/api/officer/cells/{PEER}/cell-east"
        (shown,) = (await east.ok("GET", f"{url}/register"))["permits"]
        assert (shown["issuer"], shown["from_above"]) == ("Tỉnh ủy", True)
        revocation = f"{url}/permits/{shown['id']}/revocation"
        assert await refusal(east, revocation, {"reason": "Thử việc"}) == "permit_from_above"

        revoke = {"kind": "revocation", "title": "Thu hồi", "number": "1-cv/tu", "text": "Hết bão"}
        await top.ok("POST", SEND, revoke | whole)
        assert (await sent(province, "revocation")).keys() == issuers.keys()
        assert await refusal(top, SEND, revoke | whole) == "permit_not_held"
        own = permit | {"cells": [cell("east")]}
        assert await refusal(east, SEND, own) == "permit_number_revoked"
        assert await refusal(east, SEND, own | {"number": "07-CV/ĐU"}) == "permit_barred"

        province.clock.forward(seconds=1)
        await top.ok("POST", SEND, permit | whole | {"number": "02-CV/TU"})
        province.clock.forward(seconds=1)
        await east.ok("POST", SEND, own | {"number": "07-CV/ĐU"})
        assert (await sent(province, "permit"))["east"].issuer == "Đảng ủy east"


async def test_province_sees_read_counts_of_its_notice_but_no_reader_names(province: Province):
    top, east, west = officers(province, "province", "east", "west")
    path = "/api/officer/notices"
    await east.ok("POST", path, {"title": "Của xã", "cells": [cell("east")]})
    request = {"title": "Của tỉnh", "bodies": [province.body("east")]}
    (notice,) = (await top.ok("POST", path, request))["notices"]
    assert (await west.ok("GET", path))["notices"] == []
    below = {row["title"]: row for row in (await east.ok("GET", path))["notices"]}
    assert (below["Của tỉnh"]["from_above"], below["Của xã"]["from_above"]) == (True, False)

    url, now = f"{path}/{notice['id']}", province.clock()
    readers = [{"name": "Lò Văn An", "read_at": now.isoformat()}, {"name": "B", "read_at": None}]
    report = NoticeReportRow((await sent(province, "notice"))["merged"].id, readers, now)
    await province.services.database.write(notices_queries.put_report, report)
    sums = {"name": "Đảng ủy east", "cells": 3, "received": 0, "recipients": 2, "read": 1}
    assert await top.ok("GET", f"{url}/readers") == {"cells": [], "bodies": [sums]}
    assert "Lò Văn An" in (await east("GET", f"{url}/readers")).text

    assert await refusal(west, f"{url}/withdraw") == "not_found"
    assert await refusal(east, f"{url}/withdraw") == "notice_from_above"
    assert (await top.ok("POST", f"{url}/withdraw"))["notices"][0]["withdrawn"]
    assert (await sent(province, "notice_withdrawal")).keys() == {"east", "merged", "base"}
