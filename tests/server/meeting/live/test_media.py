"""Media rooms follow the session's state, as seen by real clients of a running engine."""

import asyncio
import contextlib
import json
import socket
import time
from collections.abc import AsyncIterator, Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer
from livekit import api, rtc

from server.config import Config
from server.meeting.live.context import person_of
from server.meeting.live.media import AuthorisedDevices, MediaReconciler
from server.session.log.stages import Stage
from tests.interop.engine_rig import KEY, SECRET, EngineProcess, running_engine
from tests.recording.recorder_rig import Process, livekit_server, running
from tests.support.live_session import SESSION, Person, heard, inhabited, recorder
from tests.support.settings import settings

PATIENCE = 40  # seconds; the keeper looks every 3


@pytest.fixture(scope="module")
def engine() -> Iterator[EngineProcess]:
    with running_engine() as process:
        yield process


@pytest.fixture
async def town(tmp_path: Path, engine: EngineProcess) -> AsyncIterator[dict[str, Person]]:
    async with settled(tmp_path, engine) as people:
        yield people


@contextlib.asynccontextmanager
async def settled(folder: Path, engine: EngineProcess) -> AsyncIterator[dict[str, Person]]:
    more = {
        "LIVEKIT_API_KEY": KEY,
        "LIVEKIT_API_SECRET": SECRET,
        "LIVEKIT_INTERNAL_URL": engine.http,
        "LIVEKIT_URL": engine.url,
    }
    async with inhabited(Config.load(settings(folder, **more))) as (people, services):
        with recorder(services):
            yield people


async def entered(person: Person) -> tuple[rtc.Room, asyncio.Event, str]:
    """Joins the media room; returns the LiveKit room, a disconnection event and the token."""
    answer = (await person.post("media-token", {})).json()
    room, out = rtc.Room(), asyncio.Event()
    room.on("disconnected", lambda *_: out.set())
    await room.connect(answer["url"], answer["token"])
    return room, out, answer["token"]


async def connected(viewer: Person, n: int) -> None:
    """Waits until the session view shows person `n` as connected."""
    async with asyncio.timeout(PATIENCE):
        while not (await viewer.view())["people"][n]["connected"]:  # noqa: ASYNC110
            await asyncio.sleep(0.05)


async def microphone(room: rtc.Room) -> rtc.LocalTrackPublication:
    track = rtc.LocalAudioTrack.create_audio_track("mic", rtc.AudioSource(48000, 1))
    options = rtc.TrackPublishOptions(source=rtc.TrackSource.SOURCE_MICROPHONE)
    return await room.local_participant.publish_track(track, options)


async def test_device_test_room_is_private_and_deleted_when_its_time_is_up(
    town: dict[str, Person], monkeypatch: pytest.MonkeyPatch
) -> None:
    async def enter_test_room() -> tuple[rtc.Room, asyncio.Event]:
        grant = (await town["p02"].post("device-test", {})).json()
        room, out = rtc.Room(), asyncio.Event()
        room.on("disconnected", lambda *_: out.set())
        await room.connect(grant["url"], grant["sender"])
        return room, out

    async with town["p02"].live():
        fresh, fresh_out = await enter_test_room()
        monkeypatch.setattr("server.meeting.live.media.TEST_ROOM_LASTS", timedelta(seconds=5))
        expiring, out = await enter_test_room()
        assert len({SESSION, fresh.name, expiring.name}) == 3
        await asyncio.wait_for(out.wait(), PATIENCE)
        assert not fresh_out.is_set()
        await fresh.disconnect()


async def test_chair_mute_and_removal_are_enforced_in_media_room(
    town: dict[str, Person], engine: EngineProcess
) -> None:
    chair, other = town["p01"], town["p02"]
    async with chair.live() as first, other.live() as second:
        await heard(first, "snapshot")
        await heard(second, "snapshot")
        room, out, token = await entered(other)
        muted = asyncio.Event()
        room.on("track_muted", lambda *_: muted.set())
        await microphone(room)
        await connected(chair, 1)
        async with asyncio.timeout(PATIENCE):
            await chair.give("mute", person="p02", source="microphone")
            await muted.wait()
            await chair.give("remove", person="p02", reason="Gây rối trật tự")
            [listed] = await town["p02"].sessions()
            assert listed["removed"], "her page offers no way into it"
            await out.wait()
        with pytest.raises(rtc.ConnectError):
            await rtc.Room().connect(engine.url, token)  # still within its minute
        await room.disconnect()


async def test_sign_out_disconnects_member_from_media_room(
    town: dict[str, Person], engine: EngineProcess
) -> None:
    """A lost phone whose sign-in was revoked must not go on hearing, or speak as its owner."""
    lost, other = town["p04"], town["p05"]  # nobody's tokens were revoked by another test here
    room, out, token = await entered(lost)
    stays, put_out, _ = await entered(other)
    url = f"http://{lost.address}/api/sign-out"
    assert (await lost.http.post(url, headers=lost.headers)).status_code == 200
    async with asyncio.timeout(PATIENCE):
        await out.wait()
    with pytest.raises(rtc.ConnectError):
        await rtc.Room().connect(engine.url, token)  # still within its minute
    assert await inside(engine) == {"p05"}
    assert not put_out.is_set()
    for client in (room, stays):
        await client.disconnect()


async def inside(engine: EngineProcess) -> set[str]:
    """Returns the people in the session's media room, according to the media engine."""
    async with api.LiveKitAPI(engine.http, KEY, SECRET, failover=False) as service:
        listed = await service.room.list_participants(api.ListParticipantsRequest(room=SESSION))
    return {person_of(participant.identity) for participant in listed.participants}


@pytest.mark.parametrize("workers", [1, 2])
async def test_removed_member_rejoining_after_media_engine_restart_is_removed_again(
    tmp_path: Path, workers: int
) -> None:
    with running_engine(CHIBO_MEDIA_WORKERS=str(workers)) as engine:
        async with settled(tmp_path, engine) as town:
            chair, removed, other = town["p01"], town["p02"], town["p03"]
            async with chair.live() as first, removed.live() as second, other.live() as third:
                for connection in (first, second, third):
                    await heard(connection, "snapshot")
                room, out, token = await entered(removed)
                await connected(chair, 1)
                async with asyncio.timeout(PATIENCE):
                    await chair.give("remove", person="p02", reason="Gây rối trật tự")
                    await out.wait()
                engine.kill()
                await asyncio.to_thread(engine.start)
                again, put_out = rtc.Room(), asyncio.Event()
                again.on("disconnected", lambda *_: put_out.set())
                began = time.monotonic()
                async with asyncio.timeout(PATIENCE):
                    try:
                        await again.connect(engine.url, token)  # nobody there remembers it
                    except rtc.ConnectError:
                        put_out.set()  # before its media had come through
                    await put_out.wait()
                print(f"put out {time.monotonic() - began:.1f} s after coming back")
                stays, lost, _ = await entered(other)
                assert await inside(engine) == {"p03"}
                with pytest.raises(rtc.ConnectError):
                    await rtc.Room().connect(engine.url, token)
                assert (await removed.post("media-token", {})).status_code == 403
                assert not lost.is_set()
                for client in (room, stays):
                    await client.disconnect()


async def test_ending_session_closes_media_room(town: dict[str, Person]) -> None:
    chair = town["p01"]
    async with chair.live() as socket:
        await heard(socket, "snapshot")
        room, out, _ = await entered(town["p03"])
        await chair.give("abandon", reason="Lũ về")
        async with asyncio.timeout(PATIENCE):
            await out.wait()
        refused = await town["p03"].post("media-token", {})
        assert refused.status_code == 409
        await room.disconnect()


async def test_media_outage_sets_media_down_flag_and_commands_still_work(
    town: dict[str, Person], engine: EngineProcess
) -> None:
    chair = town["p01"]
    async with chair.live() as socket:
        assert (await heard(socket, "snapshot"))["view"]["media_down"] is False
        engine.stop()
        down: dict[str, Any] = {}
        async with asyncio.timeout(PATIENCE):
            while not down.get("media_down"):
                down = (await heard(socket, "update"))["patch"]
        await chair.give("allow-chat", allowed=True)
        engine.start()
        async with asyncio.timeout(PATIENCE):
            while down.get("media_down") is not False:
                down = (await heard(socket, "update"))["patch"]


class Rooms:
    """A fake LiveKit RoomService that lists a room which it fails to delete."""

    def __init__(self) -> None:
        self.put_out: list[str] = []

    async def answer(self, request: web.Request) -> web.Response:
        match request.path.rpartition("/")[2]:
            case "ListRooms":
                rooms = [api.Room(name="a-ended"), api.Room(name="b-running")]
                return _proto(api.ListRoomsResponse(rooms=rooms))
            case "ListParticipants":
                listed = [api.ParticipantInfo(identity=name) for name in ("p08.left", "p09.dead")]
                return _proto(api.ListParticipantsResponse(participants=listed))
            case "RemoveParticipant":
                target = api.RoomParticipantIdentity.FromString(await request.read())
                if target.identity == "p08.left":
                    return web.json_response({"code": "not_found", "msg": ""}, status=404)
                self.put_out.append(target.identity)
                return _proto(api.RemoveParticipantResponse())
        return web.json_response({"code": "unavailable", "msg": ""}, status=503)


def _proto(message: Any) -> web.Response:
    return web.Response(body=message.SerializeToString(), content_type="application/protobuf")


def keeper_of(url: str, clock_behind: timedelta = timedelta()) -> MediaReconciler:
    config = SimpleNamespace(
        livekit_internal_url=url,
        livekit_api_key=KEY,
        livekit_api_secret=SimpleNamespace(value=SECRET),
    )
    return MediaReconciler(
        config,
        Nobody(),
        Logs(),
        lambda: datetime.now(UTC) - clock_behind,
        lambda _: None,
        lambda _: asyncio.sleep(0),
    )


async def test_unresponsive_media_engine_is_marked_down(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("server.meeting.live.media.ENGINE_TIMEOUT", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as hung:
        keeper = keeper_of(f"http://127.0.0.1:{hung.getsockname()[1]}")
        keeper.start()
        try:
            async with asyncio.timeout(5):
                while not keeper.down:  # noqa: ASYNC110
                    await asyncio.sleep(0.01)
        finally:
            await keeper.stop()


async def test_participant_is_removed_although_another_media_room_fails_to_close() -> None:
    rooms, http = Rooms(), web.Application()
    http.router.add_post("/{path:.*}", rooms.answer)
    async with TestServer(http) as engine:
        keeper = keeper_of(str(engine.make_url("")).rstrip("/"))
        keeper.start()
        try:
            async with asyncio.timeout(10):
                while not rooms.put_out:  # noqa: ASYNC110
                    await asyncio.sleep(0.01)
            assert not keeper.down
            assert rooms.put_out == ["p09.dead"]
        finally:
            await keeper.stop()


def livekit_with_our_keys(folder: Path) -> Process:
    server = livekit_server(folder)
    file = Path(server.command[-1])
    file.write_text(json.dumps(json.loads(file.read_text()) | {"keys": {KEY: SECRET}}))
    return server


@pytest.mark.interop
@pytest.mark.parametrize("seconds_behind", [0, 90])
async def test_livekit_removes_a_participant_whatever_the_clock(
    tmp_path: Path, seconds_behind: int
) -> None:
    server = livekit_with_our_keys(tmp_path)
    grants = api.VideoGrants(room_join=True, room="b-running")
    token = api.AccessToken(KEY, SECRET).with_identity("p09.dead").with_grants(grants).to_jwt()
    with running(server):
        room, out = rtc.Room(), asyncio.Event()
        room.on("disconnected", lambda *_: out.set())
        await room.connect(server.url, token)
        await asyncio.sleep(1)  # revocations count in whole seconds
        keeper = keeper_of(server.url.replace("ws", "http", 1), timedelta(seconds=seconds_behind))
        remove, answered = keeper._remove, asyncio.Event()

        async def remove_and_tell(*arguments: Any) -> None:
            await remove(*arguments)  # LiveKit disconnects first, and revokes before it answers
            answered.set()

        keeper._remove = remove_and_tell
        keeper.start()
        try:
            await asyncio.wait_for(out.wait(), PATIENCE)
            await asyncio.wait_for(answered.wait(), PATIENCE)
        finally:
            await keeper.stop()
        if not seconds_behind:
            with pytest.raises(rtc.ConnectError):
                await rtc.Room().connect(server.url, token)


class Nobody:
    async def read_batched(self, *_: Any) -> AuthorisedDevices:
        return AuthorisedDevices(frozenset(), frozenset())


class Logs:
    async def state(self, session_id: str) -> Any:
        ended = session_id == "a-ended"
        return SimpleNamespace(
            session=session_id,
            calls={},
            stage=Stage.CLOSED if ended else Stage.WAITING,
            convened=SimpleNamespace(one_room=False),
            recording_finished=True,
            ended_at=None,
            member=lambda _: None,
        )
