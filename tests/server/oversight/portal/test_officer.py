"""An officer's live board, dossiers, verdicts and reviews, and access to them."""

import asyncio
import json
import time

import httpx
from websockets.asyncio.client import connect

from server.app import utc_now
from server.base.keys import Keyring, new_id
from server.documents.reports.bundle import pack_report, unpack_report
from server.http.services import Services
from server.meeting.convening.views import session_list_item
from server.store.caller import Principal
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.federation import peers as store
from server.store.meeting import convening
from server.store.tables.accounts import account
from server.store.tables.people import member, role
from tests.support.countersigning import say, told
from tests.support.installations import (
    SESSION,
    Pair,
    meeting_of,
    ok,
    report_delivered,
    review,
    send_once,
)
from tests.support.reported import closed, delivered, get_verdict, sentences
from tests.support.snapshots import from_snapshot


async def test_live_board_pushes_session_status_to_officer(pair: Pair):
    """The target delay is two seconds on an idle machine."""
    cell_side, committee = pair
    officer = await committee.officer()
    cookies = "; ".join(f"{c.name}={c.value}" for c in officer.cookies.jar)
    url = committee.url.replace("http", "ws") + "/api/officer/live"
    headers = {"cookie": cookies}
    async with officer, connect(url, origin=committee.url, additional_headers=headers) as socket:  # type: ignore[arg-type]
        first = json.loads(await socket.recv())
        assert [tile["state"] for tile in first["tiles"]] == ["idle"]
        m = meeting_of(cell_side).gather().open()
        began = time.monotonic()
        ok(await say(cell_side, committee, told(m, 0)))
        async with asyncio.timeout(8):
            second = json.loads(await socket.recv())
        print(f"heard to shown: {time.monotonic() - began:.2f} s")
        assert [tile["state"] for tile in second["tiles"]] == ["in_session"]


async def test_live_board_socket_closes_when_officer_role_ends(pair: Pair):
    committee = pair[1]
    officer = await committee.officer()
    cookies = "; ".join(f"{c.name}={c.value}" for c in officer.cookies.jar)
    url = committee.url.replace("http", "ws") + "/api/officer/live"
    headers = {"cookie": cookies}
    async with officer, connect(url, origin=committee.url, additional_headers=headers) as socket:  # type: ignore[arg-type]
        await socket.recv()

        def dismiss(conn: Connection) -> None:
            conn.execute(role.update().where(role.c.role == "officer").values(ended_at=utc_now()))

        await committee.services.database.write(dismiss)
        async with asyncio.timeout(5):
            await socket.wait_closed()
    assert socket.close_code == 4403


async def test_dossier_serves_documents_of_signed_report(pair: Pair):
    m = await from_snapshot(pair, delivered)
    async with await pair[1].officer() as officer:
        dossier = ok(await officer.get(f"/api/officer/sessions/{SESSION}"))
        assert (dossier["title"], dossier["state"]) == (m.state.convened.title, "received")
        assert dossier["report"]["official"] == 5
        for document in dossier["documents"]:
            file = await officer.get(document["url"])
            assert file.is_success, document
            assert len(file.content) > 100
        page = await officer.get(f"/api/officer/sessions/{SESSION}/documents/minutes.html")
        assert page.headers["content-security-policy"].startswith("default-src 'none'")
        assert "form-action 'none'" in page.headers["content-security-policy"]
        gone = await officer.get(f"/api/officer/sessions/{SESSION}/documents/manifest.json")
        assert gone.status_code == 404


async def test_verdict_without_recorder_checkpoints_is_unchecked_but_not_broken(pair: Pair):
    """The log says that a recorder ran, but has no checkpoints from it."""
    m = await from_snapshot(pair, delivered)
    verdict = await get_verdict(pair[1])
    assert not sentences(verdict, "broken")
    assert (verdict["intact"], verdict["unchecked"]) == (False, 1)
    assert "không có lần nào máy ghi báo vào" in sentences(verdict, "unchecked")
    assert f"{m.state.seq} dòng" in sentences(verdict)


async def test_verdict_flags_session_that_was_not_countersigned_live(pair: Pair):
    await delivered(pair, witnessed=False)
    verdict = await get_verdict(pair[1])
    assert not verdict["intact"]
    assert verdict["unchecked"] >= 1
    assert "trong lúc họp" not in sentences(verdict, "ok")


async def test_verdict_names_first_rewritten_log_entry(pair: Pair):
    cell_side, committee = pair
    other = meeting_of(cell_side).gather("p01", "p02", "p03").open().roll_call()
    ok(await say(cell_side, committee, told(other, 0)))
    await delivered(pair, witnessed=False)
    verdict = await get_verdict(committee)
    assert not verdict["intact"]
    assert "Dòng 6 của nhật ký khác" in sentences(verdict)


async def test_verdict_names_file_altered_in_committee_storage(pair: Pair):
    await from_snapshot(pair, delivered)
    services: Services = pair[1].services  # type: ignore[assignment]
    row = await services.database.read(store.received, SESSION)
    data = await services.blobs.get(row.blob)
    package = unpack_report(data)
    lines = package.files["log.jsonl"].replace("Đảng viên 03".encode(), "Đảng viên 33".encode())
    package.files["log.jsonl"] = lines
    spki = Keyring.open(pair[0].config.keys_dir).seal.public.spki
    await services.blobs.put(row.blob, pack_report(package, spki))
    verdict = await get_verdict(pair[1])
    assert not verdict["intact"]
    assert "log.jsonl" in sentences(verdict)


async def test_returned_report_notifies_cell_leaders(pair: Pair):
    cell_side, committee = pair
    await cell_side.hold(closed(cell_side))
    services = cell_side.services
    assert services
    secretary = new_id()

    def write(conn: Connection) -> None:
        now = services.clock()
        user = {"id": secretary, "phone": "0912345678", "name": "Bí thư", "created_at": now}
        conn.execute(account.insert().values(**user))
        seat = {"id": new_id(), "cell_id": "cell1", "account_id": secretary, "name": "Bí thư"}
        conn.execute(
            member.insert().values(**seat, phone="0912345678", kind="official", created_at=now)
        )
        office = {"id": new_id(), "account_id": secretary, "role": "secretary"}
        conn.execute(role.insert().values(**office, cell_id="cell1", granted_at=now))

    await services.database.write(write)
    await report_delivered(cell_side)
    async with await committee.officer() as officer:
        note = "Thiếu chữ ký"
        assert ok(await review(officer, accept=False, note=note))["state"] == "returned"
        await send_once(services, "review")
        await send_once(services, "review")
        from server.store.accounts import accounts

        notices = await services.database.read(accounts.unseen_notices, secretary)
        assert [(row.code, row.params["note"]) for row in notices] == [
            ("report_returned", "Thiếu chữ ký")
        ]
        assert notices[0].params["link"] == f"/phien/{SESSION}/sau-hop"
        known = (await services.database.read(convening.receipts, [SESSION]))[SESSION]
        [row] = await services.database.read(convening.sessions_for, secretary, ["cell1"])
        leader = Principal(
            "account", account_id=secretary, roles=frozenset({("secretary", "cell1")})
        )
        assert session_list_item(row, known, leader).report_returned
        assert ok(await officer.get("/api/officer/board"))["tiles"][0]["state"] == "returned"
        ok(await review(officer, accept=True))
        final = await review(officer, accept=False, note=note)
        assert (final.status_code, final.json()["code"]) == (409, "already_accepted")


async def test_officer_routes_require_officer_role(pair: Pair):
    await from_snapshot(pair, delivered)
    committee = pair[1]
    paths = ("/api/officer/board", f"/api/officer/sessions/{SESSION}")
    async with await committee.officer("administrator") as somebody:
        assert {(await somebody.get(path)).status_code for path in paths} == {403}
    async with httpx.AsyncClient(base_url=committee.url) as nobody:
        assert {(await nobody.get(path)).status_code for path in paths} == {401}
    async with await committee.officer() as officer:
        assert (await officer.get("/api/officer/sessions/unknown")).status_code == 404


async def test_board_lists_each_cell_of_an_installation_before_its_first_session(pair: Pair):
    names = {"cell1": "Chi bộ bản Một", "cell2": "Chi bộ bản Hai"}
    await pair[1].services.database.write(dispatches.put_cells, "installation1", names)
    async with await pair[1].officer() as officer:
        tiles = ok(await officer.get("/api/officer/board"))["tiles"]
    assert {tile["cell_id"]: tile["name"] for tile in tiles} == names
