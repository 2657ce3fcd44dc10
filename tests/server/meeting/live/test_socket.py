"""The live socket and the commands, against the real application."""

import asyncio
import contextlib
import hashlib
import sqlite3
from collections.abc import AsyncIterator
from contextlib import closing
from datetime import datetime
from pathlib import Path

import jwt
import pytest
from websockets.exceptions import InvalidStatus

from server.base.times import to_text
from server.config import Config
from server.session.view.patch import apply_patch
from server.verify.command import verify
from tests.server.meeting.live.messages import chained, stage_of
from tests.support.live_session import SESSION, Person, heard, inhabited, recorder
from tests.support.settings import settings
from voting.signing import PublicKey, from_base64url

Town = dict[str, Person]


@pytest.fixture
async def town(tmp_path: Path) -> AsyncIterator[Town]:
    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        with recorder(services):
            yield people


def set_exempt(tmp_path: Path, member_id: str, exempt: bool) -> None:
    """Sets a member's exemption directly in the database, as a late roster change."""
    with closing(sqlite3.connect(tmp_path / "chibo.db")) as roster, roster:
        roster.execute("update member set exempt = ? where id = ?", (exempt, member_id))


async def test_full_session_with_vote_runs_over_http_and_websocket(town: Town, tmp_path: Path):
    chair, others = town["p01"], [town[p] for p in ("p02", "p03", "p04")]
    async with chair.live() as first, others[0].live(), others[1].live(), others[2].live():
        snapshot = await heard(first, "snapshot")
        assert snapshot["view"]["me"] == "p01"
        await stage_of(chair, "waiting")
        answer = await town["p05"].post("reply", {"coming": False, "reason": "Trực biên giới"})
        assert answer.status_code == 200, answer.text
        set_exempt(tmp_path, "member6", True)
        view = snapshot["view"]
        async with asyncio.timeout(40):  # without a word from anybody
            while (view["next"]["blocked"] or {}).get("code") != "roster_changed":
                view = apply_patch(view, (await heard(first, "update"))["patch"])
        reported = (await chair.view())["next"]["blocked"]
        assert reported["code"] == "roster_changed"
        early = await chair.post("commands/open", {"command_id": "too-early"})
        assert (early.status_code, early.json()["code"]) == (409, "roster_changed")
        set_exempt(tmp_path, "member6", False)
        await chair.give("open")
        await chair.give("name-secretary", person="p03")
        await chair.give("start-roll-call")
        for person in (chair, *others):
            await person.attend()
        await chair.give("finish-roll-call")
        away = {row["id"]: row for row in (await chair.view())["people"]}
        assert (away["p05"]["attendance"], away["p05"]["reason"]) == (
            "absent_reason",
            "Trực biên giới",
        )
        assert away["p06"]["attendance"] == "absent"
        await chair.give("approve-agenda")
        await chair.give("start-item", item="i1")
        await chair.give("finish-item", item="i1")
        await chair.give("start-item", item="i2")
        await chair.give("open-vote", motion="m1")
        assert (await others[2].post("reminders", {"person": "p02"})).status_code == 403
        assert (await chair.post("reminders", {"person": "p02"})).status_code == 200
        assert (await others[0].view())["reminded_at"]
        assert (await others[1].view())["reminded_at"] is None
        for person in (chair, *others):
            motion = (await person.view())["motion"]
            await person.give("cast-ballot", **person.ballot(motion, "approve"))
        assert (await others[0].view())["reminded_at"] is None
        again = await chair.post("reminders", {"person": "p02"})
        assert (again.status_code, again.json()["code"]) == (409, "nobody_to_remind")
        await chair.give("close-vote", motion="m1")
        await chair.give("announce", motion="m1")
        async with asyncio.timeout(40):  # one patch may tell of many acts
            while (view["motion"] or {}).get("state") != "announced":
                update = await heard(first, "update")
                view = apply_patch(view, update["patch"])
        motion = view["motion"]
        assert motion["arithmetic"] == "4/5, cần 3: thông qua"
        assert update["patch"]["now"]
        await chair.give("finish-item", item="i2")
        await chair.give("postpone-item", item="i3", reason="Thiếu hồ sơ")
        await chair.give("conclude", text="Thực hiện nghị quyết.")
        await chair.give("read-minutes")
        await chair.give("agree-minutes", minutes_hash=(await chair.view())["minutes_hash"])
        await chair.give("close")
    view = await others[0].view()
    assert (view["stage"], view["delivery"]["state"]) == ("closed", "drafting")
    export = await chair.http.get(
        f"http://{chair.address}/api/sessions/{SESSION}/export", headers=chair.headers
    )
    (tmp_path / "export.zip").write_bytes(export.content)
    findings = verify(tmp_path / "export.zip")
    left = [f.sentence for f in findings.found if f.level not in ("ok", "note")]
    # The recorder is a stand-in, which makes statements and no files; the log need not name them.
    assert all(text.startswith("Bản xuất không kèm bản ghi mà nhật ký nêu") for text in left)
    reported = [finding.sentence for finding in findings.found]
    assert "4 phiếu có chữ ký đúng; 1 kết quả kiểm lại khớp." in reported


async def test_command_acknowledgement_is_signed_and_idempotent(town: Town):
    chair = town["p01"]
    async with chair.live() as socket:
        await heard(socket, "snapshot")
        await stage_of(chair, "waiting")
        first = await chair.give("allow-chat", allowed=True, command_id="command-1")
        again = await chair.give("allow-chat", allowed=True, command_id="command-1")
        await chair.give("allow-chat", allowed=False, command_id="command-2")
        late = await chair.give("allow-chat", allowed=True, command_id="command-1")
        assert (first["seq"], first["hash"]) == (again["seq"], again["hash"])
        assert (late["seq"], late["hash"]) == (first["seq"], first["hash"])
        assert not (await chair.view())["chat_allowed"]
    statement = {"purpose": "ack", "session": SESSION}
    statement |= {name: first[name] for name in ("seq", "hash", "subject")}
    statement["time"] = to_text(datetime.fromisoformat(first["time"]))
    key = PublicKey.from_spki(from_base64url(chair.seal))
    assert key.verify(statement, first["signature"])


async def test_reconnecting_client_gets_exactly_missed_log_entries(town: Town):
    chair = town["p01"]
    async with chair.live() as socket:
        seen = (await heard(socket, "snapshot"))["headers"]
        await stage_of(chair, "waiting")
        await chair.give("allow-chat", allowed=True)
        while seen[-1]["seq"] < (await chair.view())["head"]["seq"]:
            seen += (await heard(socket, "update"))["headers"]
    chained(seen)
    await chair.give("allow-chat", allowed=False)
    await chair.give("allow-chat", allowed=True)
    last = (seen[-1]["seq"], seen[-1]["hash"])
    async with chair.live(after=last) as socket:
        missed = (await heard(socket, "snapshot"))["headers"]
    chained(seen + missed)
    assert len(missed) == 2


async def test_client_reconnecting_with_wrong_log_hash_gets_log_from_start(town: Town):
    async with town["p01"].live(after=(1, "f" * 64)) as socket:
        headers = (await heard(socket, "snapshot"))["headers"]
    assert headers[0]["seq"] == 1
    chained(headers)


async def test_idle_session_sends_no_socket_updates(town: Town):
    async with town["p01"].live() as socket:
        await heard(socket, "snapshot")
        await stage_of(town["p01"], "waiting")
        # The recorder, the join and the gathering after it may still be told; then nothing is
        # left to say. What is said again and again, each second, would never let it be silent.
        updates = 0
        with contextlib.suppress(TimeoutError):
            while updates < 6:
                await heard(socket, "update", patience=2.5)
                updates += 1
    assert updates < 6


async def test_removed_member_is_disconnected_and_cannot_rejoin(
    town: Town, caplog: pytest.LogCaptureFixture
):
    chair, removed = town["p01"], town["p05"]
    async with chair.live() as chair_socket, removed.live() as socket:
        await heard(chair_socket, "snapshot")
        await heard(socket, "snapshot")
        await stage_of(chair, "waiting")
        await chair.give("remove", person="p05", reason="Gây rối trật tự")
        async with asyncio.timeout(40):
            await socket.wait_closed()
        assert socket.close_code == 4403
    with pytest.raises(InvalidStatus) as refusal:
        async with removed.live():
            pass
    assert refusal.value.response.status_code == 403
    for path in ("commands/ask-floor", "media-token"):
        response = await removed.post(path, {"command_id": "command-9"})
        assert response.status_code == 403
    assert [record.message for record in caplog.records if record.levelname == "ERROR"] == []


async def test_member_marked_suspended_is_disconnected_until_unmarked(town: Town):
    """The session can open even though the cell's roster does not show the suspension yet."""
    chair, barred = town["p01"], town["p05"]
    decision = {"person": "p05", "document": "Quyết định 15-QĐ/ĐU"}
    async with chair.live() as chair_socket, barred.live() as socket:
        await heard(chair_socket, "snapshot")
        await heard(socket, "snapshot")
        await stage_of(chair, "waiting")
        await chair.give("note-standing", **decision, standing="suspended", since="2026-12-01")
        async with asyncio.timeout(40):
            await socket.wait_closed()
        assert socket.close_code == 4403
        refused = await barred.post("media-token", {})
        assert (refused.status_code, refused.json()["code"]) == (403, "barred_from_session")
        shown = next(p for p in (await chair.view())["people"] if p["id"] == "p05")
        assert (shown["barred"], shown["votes"]) == (True, False)
        assert shown["reason"] == "đang bị đình chỉ sinh hoạt"
        await chair.give("open")
        await chair.give("note-standing", **decision, standing="as_convened")
        async with barred.live() as again:
            assert (await heard(again, "snapshot"))["view"]["me"] == "p05"


async def test_refused_command_returns_409_with_message_and_remedy(town: Town):
    chair = town["p01"]
    async with chair.live() as socket:
        await heard(socket, "snapshot")
        await stage_of(chair, "waiting")
        await chair.give("open")
        response = await chair.post("commands/start-roll-call", {"command_id": "command-1"})
    problem = response.json()
    assert response.status_code == 409
    assert problem["code"] == "no_secretary"
    assert (
        problem["message"] == "Chưa cử thư ký buổi họp. Mời chủ trì cử thư ký trước rồi làm tiếp."
    )
    assert problem["params"]["remedy"] == "Mời chủ trì cử thư ký trước rồi làm tiếp."
    wrong = await town["p02"].post("commands/start-roll-call", {"command_id": "command-2"})
    assert wrong.status_code == 403


async def test_media_token_lasts_one_minute_and_grants_no_data_or_admin_rights(town: Town):
    response = await town["p02"].post("media-token", {})
    claims = jwt.decode(response.json()["token"], options={"verify_signature": False})
    assert claims["sub"].startswith("p02.")
    assert claims["exp"] - claims["nbf"] == 60
    video = claims["video"]
    assert video["room"] == SESSION
    assert video["canPublishData"] is False
    assert video["canPublishSources"] == [
        "camera",
        "microphone",
        "screen_share",
        "screen_share_audio",
    ]
    assert not video.get("hidden")
    assert not video.get("roomAdmin")


async def test_hall_device_pairing_code_is_single_use_and_its_hash_keyed(
    town: Town, tmp_path: Path
):
    assert (await town["p02"].post("room-pairing", {})).status_code == 403
    code = (await town["p01"].post("room-pairing", {})).json()["code"]
    with closing(sqlite3.connect(tmp_path / "chibo.db")) as database:
        [(stored,)] = database.execute("SELECT code_hash FROM room_device")
    assert stored != hashlib.sha256(code.replace(" ", "").encode()).hexdigest()
    address, http = town["p01"].address, town["p01"].http
    url, origin = f"http://{address}/api/room-device", {"Origin": f"http://{address}"}
    first = await http.post(url, json={"code": code}, headers=origin)
    again = await http.post(url, json={"code": code}, headers=origin)
    assert first.status_code == 200
    assert again.status_code == 409


async def test_hall_device_reconnects_only_with_its_own_key(town: Town):
    code = (await town["p01"].post("room-pairing", {})).json()["code"]
    address, http = town["p01"].address, town["p01"].http
    url, origin = f"http://{address}/api/room-device", {"Origin": f"http://{address}"}
    paired = (await http.post(url, json={"code": code}, headers=origin)).json()
    back = await http.post(f"{url}/screen", json={"key": paired["key"]}, headers=origin)
    assert back.status_code == 200
    claims = jwt.decode(back.json()["media"]["token"], options={"verify_signature": False})
    assert claims["sub"].startswith("room.")
    assert back.json()["names"]["p01"]
    device, _, mac = paired["key"].partition(".")
    for wrong in (f"{device}.{'0' * len(mac)}", f"other.{mac}", "", "room"):
        refused = await http.post(f"{url}/screen", json={"key": wrong}, headers=origin)
        assert refused.status_code == 409


async def test_chair_can_list_and_unpair_hall_devices(town: Town, tmp_path: Path):
    chair = town["p01"]
    url, origin = f"http://{chair.address}", {"Origin": f"http://{chair.address}"}
    rooms = f"{url}/api/sessions/{SESSION}/room-devices"
    codes = [(await chair.post("room-pairing", {})).json()["code"] for _ in range(2)]
    answers = [
        await chair.http.post(f"{url}/api/room-device", json={"code": code}, headers=origin)
        for code in codes
    ]
    assert [answer.status_code for answer in answers] == [
        409,
        200,
    ]  # the newer code ended the other
    assert (await chair.http.get(rooms, headers=town["p02"].headers)).status_code == 403
    [device] = (await chair.http.get(rooms, headers=chair.headers)).json()["devices"]
    assert device["by"] == (await chair.view())["people"][0]["name"]
    ended = await chair.http.delete(f"{rooms}/{device['id']}", headers=chair.headers)
    assert ended.status_code == 200
    key = {"key": answers[1].json()["key"]}
    back = await chair.http.post(f"{url}/api/room-device/screen", json=key, headers=origin)
    assert (back.status_code, back.json()["code"]) == (409, "pairing_code_wrong")
    with closing(sqlite3.connect(tmp_path / "chibo.db")) as disk, disk:
        disk.execute("update sign_in set stepped_up_at = '2020-01-01 00:00:00.000000'")
    stale = await chair.post("room-pairing", {})
    assert (stale.status_code, stale.json()["code"]) == (403, "step_up_needed")


async def test_malformed_socket_messages_are_ignored(town: Town):
    async with town["p01"].live() as socket:
        await heard(socket, "snapshot")
        for junk in ("", "{", "[]", '{"kind":"vote"}', b"\x00\xff", "x" * 10_000):
            await socket.send(junk)
        await socket.send('{"kind":"beat","line":"poor","microphone":true,"camera":false}')
        async with asyncio.timeout(40):
            while True:
                people = (await heard(socket, "update"))["patch"].get("people") or {}
                changed = people.get("set", {}).get("p01", {})
                if changed.get("line") == "poor":
                    break
    assert changed["microphone"]
