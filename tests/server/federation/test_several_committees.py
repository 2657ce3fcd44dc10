"""One installation with cells of two communes, each reporting to its own committee."""

import asyncio
import io
import zipfile
from collections import defaultdict
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest

from server.base.errors import Conflict
from server.base.keys import new_id
from server.base.times import vietnam_day
from server.base.tree import ALWAYS, Body
from server.documents.issuing.queries import register
from server.federation.protocol import client
from server.federation.protocol.client import PeerAddress, PeerClient, PeerRefused
from server.federation.queries import register as committee_register
from server.meeting.convening.notifications import notify_committee
from server.recordings.keys import session_keys
from server.session.log.events import HeadWitnessed, ReportReceived
from server.store.accounts import people
from server.store.bodies import tree
from server.store.caller import Actor
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.federation import (
    dispatch_envelopes,
    dispatches,
    handovers,
    outbox,
    peers,
    permits,
    restores,
)
from server.store.meeting import events
from tests.support.correspondence import exchange, of_cell
from tests.support.installations import SESSION, Installation, introduce, meeting_of, ok, send_once
from tests.support.meeting import Meeting
from tests.support.register import synchronise, with_members
from tests.support.retention import Taping
from tests.support.waiting import until

HILL_SESSION = "sessionofthehill"
# What must never reach the other committee. The valley's cell is that of the session tests.
OF_VALLEY = ("cell1", "bản Thử", "Đảng viên 01", "member1", "0912000001", '"s1"', "/s1", "Thung")
OF_HILL = ("cellofthehill", "bản Đèo", "Giàng A Đèo", "hillperson", "0977000001", HILL_SESSION)


@dataclass
class Province:
    """A cells' installation and two committees, `hill` (paired first) and `valley`."""

    cells: Installation
    hill: Installation
    valley: Installation

    async def choose(self, body_id: str, to: Installation | None) -> httpx.Response:
        async with await self.cells.officer("administrator") as administrator:
            path, body = f"/api/admin/bodies/{body_id}/committee", {"committee_id": id_of(to)}
            return await administrator.put(path, json=body)

    async def move_to_hill(self) -> None:
        today = vietnam_day(datetime.now(UTC))
        await self.cells.services.database.write(tree.place_cell, ("", "cell1"), "hill", today)

    async def convene(self, meeting: Meeting) -> Meeting:
        await self.cells.hold(meeting)
        actor = Actor(None, datetime.now(UTC), new_id)
        await self.cells.services.database.write(notify_committee, actor, meeting.state)
        return meeting

    async def dispatch(self, sender: Installation, kind: str, **fields: Any) -> None:
        """Stores a signed dispatch to the valley's cell, bypassing the committee's API checks."""
        services, now = sender.services, datetime.now(UTC)
        fields |= {"receiver": "installation1", "cell_id": "cell1", "issuer": "Đảng ủy", "by": "Ai"}
        envelope = dispatch_envelopes.sign_dispatch(services.keys, now, kind=kind, **fields)
        await services.database.write(dispatches.put, "installation1", envelope, now)

    async def titles_received(self) -> set[str]:
        await exchange(self.cells)
        rows = await self.cells.services.database.read(dispatches.find, cell_id="cell1")
        return {dispatch_envelopes.parse_dispatch(row).title for row in rows} - {""}

    def hill_meeting(self) -> Meeting:
        first = meeting_of(self.cells).state.convened
        roster = tuple(
            replace(line, member_id=f"hillperson{n}", name=f"Giàng A Đèo {n}")
            for n, line in enumerate(first.roster, 1)
        )
        fields = {"cell_id": "cellofthehill", "cell_name": "Chi bộ bản Đèo", "roster": roster}
        return Meeting(replace(first, **fields), HILL_SESSION)


def id_of(side: Installation | None) -> str:
    return side.services.keys.installation_id if side else ""


def two_communes(conn: Connection) -> None:
    now = datetime.now(UTC)
    tree.change_body(conn, "installation1", {"level": "province"})
    people.create_cell(conn, {"id": "cellofthehill", "name": "Chi bộ bản Đèo", "created_at": now})
    who = {"id": "hillperson1", "name": "Giàng A Đèo 1", "kind": "official", "phone": "0977000001"}
    people.create_member(conn, {**who, "cell_id": "cellofthehill", "created_at": now})
    for body_id, name, cell_id in (("valley", "Thung", "cell1"), ("hill", "Đồi", "cellofthehill")):
        body = Body(body_id, "commune", f"Đảng ủy xã {name}", "", ALWAYS, None, "", "")
        tree.create_body(conn, body, "installation1")
        tree.place_cell(conn, ("", cell_id), body_id, ALWAYS)


@pytest.fixture
async def unchosen(tmp_path: Path) -> AsyncIterator[Province]:
    cell_side = Installation.prepare(tmp_path / "cells", "cell", "Các chi bộ", "installation1")
    await cell_side.start()
    await with_members(cell_side)
    await cell_side.services.database.write(two_communes)
    sides = [
        Installation.prepare(tmp_path / folder, "committee", f"Đảng ủy xã {name}")
        for folder, name in (("hill", "Đồi"), ("valley", "Thung"))
    ]
    for side in sides:
        await side.start()
        await introduce(cell_side, side)
    yield Province(cell_side, *sides)
    await asyncio.gather(*(side.stop() for side in (cell_side, *sides)))


@pytest.fixture
async def chosen(unchosen: Province) -> Province:
    ok(await unchosen.choose("hill", unchosen.hill))
    ok(await unchosen.choose("valley", unchosen.valley))
    return unchosen


async def everything_stored(side: Installation) -> bytes:
    """Returns an installation's database rows, file names and ZIP contents as one blob."""

    def rows(conn: Connection) -> bytes:
        tables = [conn.execute(table.select()).all() for table in whole_schema().tables.values()]
        return repr(tables).replace("'", '"').encode()

    parts = [await side.services.database.read(rows)]
    for path in side.config.data_dir.rglob("*"):
        if path.is_file() and not path.name.startswith("chibo."):
            parts.append(f"{path.relative_to(side.config.data_dir)}".encode())
            data = path.read_bytes()
            if zipfile.is_zipfile(io.BytesIO(data)):
                with zipfile.ZipFile(io.BytesIO(data)) as archive:
                    parts += map(archive.read, archive.namelist())
    return b"\n".join(parts)


def found_in(data: bytes, words: tuple[str, ...]) -> set[str]:
    return {word for word in words if word.encode() in data}


def called_off(meeting: Meeting) -> Meeting:
    """Abandons a session before it opens, so that it is countersigned but needs no report."""
    return meeting.give("p01", "abandon", reason="Mưa lũ, không đi lại được.")


async def is_reported(province: Province, session_id: str) -> bool:
    log = await province.cells.services.database.read(events.entries_after, session_id, 0)
    return {HeadWitnessed.TYPE, ReportReceived.TYPE} <= {entry.type for entry in log}


@pytest.mark.logs("peers.choose_committee")
async def test_each_committee_receives_only_its_own_cells_data(
    chosen: Province, monkeypatch: pytest.MonkeyPatch
) -> None:
    cells, hill, valley = chosen.cells, chosen.hill, chosen.valley
    sent, send = defaultdict[str, bytes](bytes), client.send_bounded_request

    async def tapped(http: Any, method: str, url: str, headers: Any, body: Any, *more: Any) -> Any:
        base = url.partition("/api/")[0]
        if not (body or b"").startswith((b"PK", b"age-", b"\x1f\x8b")):  # those are searched stored
            sent[base] += url.encode() + (body or b"")
        return await send(http, method, url, headers, body, *more)

    monkeypatch.setattr(client, "send_bounded_request", tapped)
    await send_once(cells.services, "audit_key")
    meeting = await chosen.convene(chosen.hill_meeting())
    meeting.gather().open().roll_call().to_items().to_vote().voted(p01="approve").to_close()
    await cells.hold(meeting)
    meeting = await chosen.convene(meeting_of(cells))
    taping = Taping(cells, meeting, await session_keys.recipient_for(cells.services, SESSION))
    taping.segment("TR_mic1", 0)
    await taping.checkpoint()
    await taping.end()

    async def all_sent() -> bool:
        handover = await cells.services.database.read(handovers.get_handover, SESSION)
        return handover.state == "done" and await is_reported(chosen, HILL_SESSION)

    async with cells.worker() as worker:
        await until(all_sent, 90)
        await until(lambda: is_reported(chosen, SESSION))
    lanes = worker.outbox.values()
    await send_once(cells.services, *(kind.name for lane in lanes for kind in lane.kinds))

    for side, own, other in ((hill, OF_HILL, OF_VALLEY), (valley, OF_VALLEY, OF_HILL)):
        stored = await everything_stored(side)
        assert found_in(stored, own) == set(own)
        assert found_in(stored + sent[side.url], other) == set()
    key_file = await session_keys.read_key_file(cells.services, SESSION)
    assert session_keys.unwrap_key(valley.services, SESSION, key_file)
    assert not session_keys.unwrap_key(hill.services, SESSION, key_file)

    async def manifest(side: Installation) -> bytes:
        path = f"/api/peer/sessions/{SESSION}/evidence/manifest.jsonl"
        async with PeerClient(side.services.keys, side.services.clock) as asking:
            return await asking.fetch(PeerAddress("installation1", cells.url), path)

    assert await manifest(valley)
    with pytest.raises(PeerRefused, match="404"):
        await manifest(hill)


async def test_commune_without_chosen_committee_raises_alarm_and_sends_nothing(unchosen: Province):
    cells = unchosen.cells
    await synchronise(cells)
    for side in (unchosen.hill, unchosen.valley):
        assert not await side.services.database.read(committee_register.cells)
    async with (
        await cells.officer("administrator") as administrator,
        await of_cell(cells, "secretary") as secretary,
    ):
        alarms = ok(await administrator.get("/api/admin/alarms"))["alarms"]
        assert "2 chi bộ" in next(row for row in alarms if row["code"] == "cells_unclear")["title"]
        assert ok(await secretary.get("/api/me"))["installation"]["witness"] is None
        assert (await unchosen.choose("valley", cells)).json()["code"] == "committee_not_paired"

        root, *communes = ok(await unchosen.choose("valley", unchosen.valley))["bodies"]
        assert (root["cells"], root["unclear"]) == (2, 1)
        assert [commune["id"] for commune in communes if commune["unclear"]] == ["hill"]
        for reader in (secretary, administrator):
            (notice,) = ok(await reader.get("/api/me/notices"))["notices"]
            assert "Đảng ủy xã Thung" in notice["text"]
        assert (
            "peer.choose"
            in (await administrator.post("/api/admin/security-log/search", json={})).text
        )
        witness = ok(await secretary.get("/api/me"))["installation"]["witness"]
        assert witness["key_id"] == unchosen.valley.services.keys.seal.key_id
        assert (await unchosen.choose("valley", None)).json()["code"] == "committee_needed"


async def test_moved_cell_reports_already_convened_session_to_former_committee(chosen: Province):
    cells, hill, valley = chosen.cells, chosen.hill, chosen.valley
    read, today = cells.services.database.read, vietnam_day(datetime.now(UTC))
    permit = {"number": "1", "until": today + timedelta(days=30)}
    await chosen.dispatch(valley, "permit", title="own permit", **permit)
    await chosen.dispatch(hill, "permit", title="foreign permit", **permit)
    meeting = await chosen.convene(meeting_of(cells))
    assert await chosen.titles_received() == {"own permit"}
    assert await read(permits.permit_on, "cell1", today)

    await chosen.move_to_hill()
    assert await read(permits.permit_on, "cell1", today) is None
    await chosen.dispatch(valley, "finding", title="its session", session_id=SESSION)
    await chosen.dispatch(valley, "permit", title="too late", session_id=SESSION, **permit)
    await chosen.dispatch(hill, "visit", title="another's session", session_id=SESSION)
    await chosen.dispatch(hill, "paper", title="its cell")
    assert await chosen.titles_received() == {"own permit", "its session", "its cell"}

    meeting.gather().open().roll_call().to_items().to_vote().voted(p01="approve").to_close()
    await cells.hold(meeting)
    async with cells.worker():
        await until(lambda: is_reported(chosen, SESSION))
    await synchronise(cells)
    async with await valley.officer() as officer:
        (shown,) = ok(await officer.get("/api/officer/board"))["waiting"]
    assert (shown["session_id"], shown["state"]) == (SESSION, "reported")
    assert await hill.services.database.read(peers.followed_row, "installation1", SESSION) is None
    assert await hill.services.database.read(committee_register.cell, "installation1", "cell1")

    async with await of_cell(cells, "secretary") as member:
        of_the_cell = ok(await member.get("/api/installation"))
        of_the_session = ok(await member.get("/api/installation", params={"session": SESSION}))
    hills, valleys = (side.services.keys.seal.key_id for side in (hill, valley))
    assert of_the_cell["witness"]["key_id"] == hills
    assert of_the_session["witness"]["key_id"] == valleys
    assert of_the_session["other_witnesses"] == [hills]


async def test_hanging_committee_does_not_delay_messages_to_another(chosen: Province) -> None:
    cells, waiting = chosen.cells, list[asyncio.StreamWriter]()
    silent = await asyncio.start_server(lambda _, writer: waiting.append(writer), "127.0.0.1", 0)
    url = f"http://127.0.0.1:{silent.sockets[0].getsockname()[1]}"
    now = datetime.now(UTC)
    await cells.services.database.write(peers.set_peer_url, id_of(chosen.hill), url, now)
    await cells.hold(called_off(await chosen.convene(chosen.hill_meeting())))

    async def hangs() -> bool:
        return len(waiting) > 5  # a request of each lane, and the head of its session

    async def is_witnessed() -> bool:
        read = chosen.valley.services.database.read
        row = await read(peers.followed_row, "installation1", SESSION)
        to = id_of(chosen.valley)
        waiting = await cells.services.database.read(outbox.waiting, to, "schedule")
        return bool(row and row.seq and not waiting)

    async with cells.worker():
        await until(hangs)
        await chosen.convene(meeting := meeting_of(cells))
        await cells.hold(called_off(meeting))
        await until(is_witnessed, client.REQUEST_TIMEOUT / 2)
    silent.close()
    for writer in waiting:
        writer.close()


async def test_after_restore_only_cells_of_offline_committee_cannot_number_documents(
    chosen: Province,
) -> None:
    cells, now = chosen.cells, datetime.now(UTC)
    database = cells.services.database
    await chosen.convene(chosen.hill_meeting())
    await chosen.convene(meeting_of(cells))
    await database.write(restores.record_own, restores.Restore(now - timedelta(days=1), now), True)
    await chosen.hill.stop()
    await send_once(cells.services, "restore")
    numbered = range(2027, 2028), "minutes"
    assert await database.write(register.take, SESSION, "cell1", *numbered) == 1
    with pytest.raises(Conflict, match="numbers_wait"):
        await database.write(register.take, HILL_SESSION, "cellofthehill", *numbered)

    await chosen.hill.start()
    await database.write(peers.set_peer_url, id_of(chosen.hill), chosen.hill.url, now)
    await send_once(cells.services, "restore")
    assert await database.write(register.take, HILL_SESSION, "cellofthehill", *numbered) == 1
    assert await database.read(restores.own, restores.UNSETTLED) == []
