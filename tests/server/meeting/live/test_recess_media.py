"""A recess silences devices that ignore it, with real clients of both media engines."""

from collections.abc import Iterator, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest
from livekit import api

from server.config import Config
from signaling.client.assets import Asset, Frame
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler
from signaling.client.publication import OPUS_SILENCE
from tests.interop.engine_rig import KEY as ENGINE_KEY
from tests.interop.engine_rig import SECRET as ENGINE_SECRET
from tests.interop.engine_rig import running_engine
from tests.recording.recorder_rig import KEY, SECRET, livekit_server, running
from tests.support.live_session import SESSION, Person, begin_first_item, inhabited, recorder
from tests.support.settings import settings
from tests.support.waiting import until

SOUND = Asset("audio", 48_000, 960, 0, 0, (Frame(0, True, 127, OPUS_SILENCE),))


@dataclass
class Engine:
    url: str
    key: str
    secret: str

    @property
    def http(self) -> str:
        return self.url.replace("ws", "http", 1)

    async def participants(self) -> Sequence[api.ParticipantInfo]:
        async with api.LiveKitAPI(self.http, self.key, self.secret, failover=False) as service:
            listed = await service.room.list_participants(api.ListParticipantsRequest(room=SESSION))
        return listed.participants

    async def hall(self) -> tuple[bool, int] | None:
        """Whether the hall may publish, and how many tracks it has. None if it is not there."""
        halls = ((one.permission.can_publish, len(one.tracks)) for one in await self.participants())
        return next(halls, None)

    async def muted_tracks(self) -> list[bool]:
        return [track.muted for one in await self.participants() for track in one.tracks]

    async def has_tracks(self, muted: list[bool]) -> None:
        async def is_so() -> bool:
            return await self.muted_tracks() == muted

        await until(is_so)

    async def is_empty(self) -> bool:
        return await self.hall() is None

    async def has_hall(self, may_publish: bool, tracks: int) -> None:
        async def is_so() -> bool:
            return await self.hall() == (may_publish, tracks)

        await until(is_so)


@pytest.fixture(params=["built-in", pytest.param("livekit", marks=pytest.mark.interop)])
def engine(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Engine]:
    if request.param == "built-in":
        with running_engine() as process:
            yield Engine(process.url, ENGINE_KEY, ENGINE_SECRET)
    else:
        server = livekit_server(tmp_path)
        with running(server):
            yield Engine(server.url, KEY, SECRET)


async def hall_request(chair: Person, path: str, **body: str) -> dict:
    answer = await chair.http.post(
        f"http://{chair.address}{path}", json=body, headers=chair.headers
    )
    return answer.raise_for_status().json()


async def join_and_speak(engine: Engine, token: str, leaving: AsyncExitStack) -> HeadlessClient:
    """Joins as a device that knows nothing of recesses."""
    client = HeadlessClient(engine.url, lambda: token, QuietHandler())
    client.publish_audio(SOUND)
    await client.start()
    leaving.push_async_callback(client.stop)
    return client


async def test_recess_silences_a_hall_and_a_stalled_page(engine: Engine, tmp_path: Path):
    addresses = {"LIVEKIT_URL": engine.url, "LIVEKIT_INTERNAL_URL": engine.http}
    keys = {"LIVEKIT_API_KEY": engine.key, "LIVEKIT_API_SECRET": engine.secret}
    async with AsyncExitStack() as leaving:
        config = Config.load(settings(tmp_path, **addresses, **keys))
        people, services = await leaving.enter_async_context(inhabited(config))
        leaving.enter_context(recorder(services))
        chair = people["p01"]
        await begin_first_item([chair, people["p03"]], leaving)
        code = (await chair.post("room-pairing", {})).raise_for_status().json()["code"]
        paired = await hall_request(chair, "/api/room-device", code=code)
        hall = await join_and_speak(engine, paired["media"]["token"], leaving)
        await engine.has_hall(may_publish=True, tracks=1)

        await chair.give("recess")
        await engine.has_hall(may_publish=False, tracks=0)
        screen = await hall_request(chair, "/api/room-device/screen", key=paired["key"])
        grants = api.TokenVerifier(engine.key, engine.secret).verify(screen["media"]["token"])
        assert grants.video.can_publish is False

        await hall.stop()
        await until(engine.is_empty)
        await join_and_speak(engine, paired["media"]["token"], leaving)  # from before the recess
        await engine.has_hall(may_publish=False, tracks=0)

        await chair.give("resume")
        await engine.has_hall(may_publish=True, tracks=0)

        member = (await people["p03"].post("media-token", {})).raise_for_status().json()
        await join_and_speak(engine, member["token"], leaving)
        await engine.has_tracks(muted=[False])
        await chair.give("recess")
        await engine.has_tracks(muted=[True])
