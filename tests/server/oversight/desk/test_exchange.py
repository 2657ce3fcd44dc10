"""Petitions are referred up through committees, and answers and directives come down."""

from typing import Any

import httpx
import pytest
import typst

from server.base.tree import ALWAYS, Body
from server.store.accounts import people
from server.store.bodies.tree import create_body, place_cell
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation.dispatch_envelopes import sign_dispatch
from server.store.tables.federation import dispatch, referral
from server.store.tables.people import role
from tests.support.correspondence import DOSSIER, exchange, of_cell
from tests.support.installations import (
    Installation,
    Pair,
    ok,
    pair_committees,
    send_once,
    signed_post,
)
from tests.support.meeting import Meeting
from tests.support.peers import province

__all__ = ["province"]
EXCHANGE = "/api/officer/exchange"


@pytest.fixture
async def commune(pair: Pair, province: Installation) -> Installation:
    await pair_committees(pair[1], province)
    return pair[1]


async def poll_above(side: Installation) -> None:
    await send_once(side.services, "higher_dispatch")


async def officer_of(side: Installation, body_id: str) -> httpx.AsyncClient:
    client = await side.officer(body_id)
    change = role.update().filter_by(role=body_id).values(role="officer", body_id=body_id)
    await side.services.database.write(lambda conn: conn.execute(change))
    return client


async def referrals(officer: httpx.AsyncClient) -> Any:
    return ok(await officer.get(EXCHANGE))["referrals"]


async def act(officer: httpx.AsyncClient, row: Any, verb: str, **fields: str) -> httpx.Response:
    path = f"/api/officer/bodies/{row['body_id']}/referrals/{verb}"
    return await officer.post(path, json={"id": row["id"], **fields})


async def test_petition_is_referred_up_three_levels_and_answer_returns(
    pair: Pair, reported: Meeting, commune: Installation, province: Installation
):
    def add_bases(conn: Connection) -> None:
        for name in ("base", "sibling"):
            body = Body(name, "base", f"Đảng ủy {name}", "", ALWAYS, None, "", "")
            create_body(conn, body, commune.services.keys.installation_id)
        place_cell(conn, ("installation1", "cell1"), "base", ALWAYS)

    await commune.services.database.write(add_bases)
    async with (
        await officer_of(commune, "base") as base,
        await officer_of(commune, "sibling") as sibling,
        await commune.officer() as middle,
        await province.officer() as top,
    ):
        (petition,) = ok(await base.get(f"{DOSSIER}/dispatches"))["petitions"]
        assert petition["above"] == "Đảng ủy xã Thử"
        for note, code in (
            (" ", "referral_note"),
            ("Vượt thẩm quyền", None),
            ("Lại", "referral_gone"),
        ):
            passed = await base.post(f"{DOSSIER}/referrals", json={"id": "k1", "note": note})
            assert passed.json().get("code") == code
        assert ok(await base.get("/api/officer/tasks"))["tasks"] == []

        (row,) = await referrals(middle)
        assert (row["text"], row["above"]) == ("Xin hỗ trợ xi măng", "Tỉnh ủy Thử")
        assert (await middle.get(DOSSIER)).status_code == 403
        assert await referrals(sibling) == []
        taken = await act(sibling, row | {"body_id": "sibling"}, "answer", text="Không")
        assert taken.status_code == 404
        ok(await act(middle, row, "pass", note="Xã không có vốn"))
        assert (await act(middle, row, "answer", text="Muộn")).json()["code"] == "referral_gone"
        (petition,) = ok(await base.get(f"{DOSSIER}/dispatches"))["petitions"]
        assert petition["waits_at"] == "Tỉnh ủy Thử"

        await poll_above(commune)
        for table in (referral, dispatch):  # as after a restore of the province
            await province.services.database.write(lambda conn, t=table: conn.execute(t.delete()))
        await poll_above(commune)
        (row,) = await referrals(top)
        assert [step["note"] for step in row["steps"]] == ["Vượt thẩm quyền", "Xã không có vốn"]
        assert (await act(top, row, "pass", note="Lên nữa")).json()["code"] == "referral_top"
        ok(await act(top, row, "answer", text="Cấp 2 tấn."))

        await poll_above(commune)
        assert (await referrals(middle))[0]["answered_in"] == "Tỉnh ủy Thử"
        assert ok(await base.get(f"{DOSSIER}/dispatches"))["petitions"] == []
    await exchange(pair[0])
    answers = await pair[0].services.database.read(dispatches.answers_to_petitions, "cell1")
    assert answers == {("s1", "k1"): "Tỉnh ủy Thử (officer) trả lời: Cấp 2 tấn."}

    # A cells' installation cannot put a petition before a committee's officers in this way.
    keys, to = pair[0].services.keys, commune.services.keys.installation_id
    fields = {"kind": "petition", "receiver": to, "cell_id": "", "issuer": "Xã", "by": "Ai đó"}
    forged = sign_dispatch(keys, commune.services.clock(), **fields).model_dump_json().encode()
    refused = await signed_post(pair[0], commune, "/api/peer/petitions", forged)
    assert refused.json()["code"] == "peer_role"


async def test_commune_forwards_province_directive_to_its_cells(
    pair: Pair, commune: Installation, province: Installation
):
    cell = {"id": "cell1", "name": "Chi bộ mới", "created_at": commune.services.clock()}
    await pair[0].services.database.write(people.create_cell, cell)
    await exchange(pair[0])
    pdf = typst.compile(b"Directive")
    async with (
        await province.officer() as top,
        await commune.officer() as middle,
        await of_cell(pair[0], "secretary") as leader,
    ):
        await poll_above(commune)
        known = ok(await top.get("/api/officer/cells"))
        file = ok(await top.post("/api/officer/enclosures", files={"file": pdf}))["sha256"]
        paper = {"kind": "paper", "title": "Chỉ thị", "file": file, "cells": known["cells"]}
        ok(await top.post("/api/officer/dispatches", json=paper))
        assert ok(await top.get(EXCHANGE))["undelivered"] == [
            {"name": "Đảng ủy xã Thử", "count": 1}
        ]
        await poll_above(commune)
        assert ok(await top.get(EXCHANGE))["undelivered"] == []

        shown = ok(await middle.get(EXCHANGE))
        (row,) = shown["received"]
        assert (row["dispatch"]["intact"], row["remaining"]) == (True, 1)
        path = f"/api/officer/bodies/{shown['root']}/received/{row['dispatch']['id']}"
        assert (await middle.get(f"{path}.pdf")).content == pdf
        for _ in range(2):
            ok(await middle.post(f"{path}/forward"))
        assert ok(await middle.get(EXCHANGE))["received"][0]["remaining"] == 0

        await exchange(pair[0])
        (thread,) = ok(await leader.get("/api/cells/cell1/dispatches"))["threads"]
        assert "Tỉnh ủy Thử" in thread["dispatch"]["text"]
        enclosed = await leader.get(f"/api/cells/cell1/dispatches/{thread['dispatch']['id']}.pdf")
        assert enclosed.content == pdf
