"""A cell's installation that recognises speech, during a recorded session."""

import asyncio
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache
from pathlib import Path
from typing import Any

import httpx
import pytest
from websockets.asyncio.client import connect

from recording.disk import SessionDisk
from server.base.settings.transcription import TranscriptionSettings
from server.base.times import epoch_ms
from server.http.authenticate import csrf_token
from server.recordings.keys.session_keys import recipient_for
from server.recordings.recogniser.app_client import TranscriberClient
from server.recordings.recogniser.model_cache import ModelLoader
from server.recordings.recogniser.transducer import SherpaRecogniser
from server.recordings.transcription import recogniser_api
from server.recordings.transcription.protocol import START, Recognised, TrackText
from server.session.log import events as log_events
from server.store.meeting import events
from server.store.tables.meeting import session, summons
from tests.support.installations import SESSION, Installation, ok
from tests.support.live_session import enter
from tests.support.meeting import Meeting, convened
from tests.support.speech_model import SPEECH_MODEL

ON = TranscriptionSettings(recognises=True, captions=True, folder=SPEECH_MODEL)


@pytest.fixture(scope="session")
def ears() -> ModelLoader:
    """A speech model loader that loads the model once for all tests, without a trial process."""
    loader = ModelLoader(ON)
    loader.local_recogniser = cache(lambda: SherpaRecogniser(SPEECH_MODEL.resolve()))
    loader.unload = lambda: None
    return loader


@dataclass
class Sitting:
    """A recorded session in progress; p01 leads the cell and presides, p03 takes minutes."""

    site: Installation
    meeting: Meeting
    disk: SessionDisk
    scribe: TranscriberClient
    http: httpx.AsyncClient

    @property
    def now_ms(self) -> int:
        return epoch_ms(self.meeting.now)

    def headers(self, person: str) -> dict[str, str]:
        csrf = csrf_token(self.site.services.keys, f"signin{int(person[1:])}")
        return {"cookie": f"chibo={person}", "origin": self.site.url, "x-csrf": csrf}

    async def ask(self, person: str, path: str, body: Any = None, method: str = "") -> Any:
        path = path if path[0] == "/" else f"/api/sessions/{SESSION}/{path}"
        method = method or ("POST" if body else "GET")
        return await self.http.request(method, path, json=body, headers=self.headers(person))

    def captions(self, person: str) -> connect:
        address = f"ws://127.0.0.1:{self.site.port}/api/sessions/{SESSION}/captions"
        return connect(address, additional_headers=self.headers(person), proxy=None)

    async def lines(self) -> list[dict[str, Any]]:
        return ok(await self.ask("p01", "words"))["lines"]

    async def says(self, person: str, text: str) -> TrackText:
        """Submits `text` as the transcriber would and advances the clock five seconds."""
        self.meeting.wait(5)
        at = self.now_ms
        track_text = TrackText(
            track=f"TR_{person}_{at - 5000}",
            participant=f"{person}.0a1b2c3d",
            recogniser="viet-asr",
            after=START,
            until=(1, 0),
            utterances=[Recognised(from_ms=at - 4000, to_ms=at, text=text, sure=[])],
        )
        await asyncio.to_thread(self.scribe.submit_text, SESSION, track_text)
        return track_text

    async def close(self) -> None:
        self.meeting.give("p01", "finish-item", item="i1", conclusion="Nhất trí.")
        self.meeting.item("i2").voted(p01="approve", p02="approve", p04="approve").to_close()
        facts = self.disk.end(True)
        del facts["session_id"]
        self.meeting.append([log_events.RecordingFinished(**facts)], log_events.RECORDER)
        await self.site.hold(self.meeting)

    def set(self, **settings: Any) -> None:
        object.__setattr__(self.site.config, "words", replace(ON, **settings))


@pytest.fixture
async def sitting(tmp_path: Path) -> AsyncIterator[Sitting]:
    site = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ bản Thử", "installation1")
    site.config = replace(site.config, words=ON)
    await site.start()
    services, now = site.services, datetime.now(UTC)
    await services.session.stop()  # only the meeting below may write the log
    meeting = Meeting(convened(seal=services.keys.seal, starts_at=now))
    meeting.gather().open().roll_call().to_items().item("i1")

    def settle(conn: Any) -> None:
        enter(conn, {person: person for person in meeting.state.members}, now)
        draft = conn.execute(session.select()).mappings().one()
        conn.execute(session.insert().values({**draft, "id": SESSION}))
        conn.execute(summons.update().values(session_id=SESSION))
        events.append(conn, SESSION, meeting.entries, "items", meeting.state.opened_at, None)

    await services.database.write(settle)
    sealed_to = await recipient_for(services, SESSION)
    disk = SessionDisk(site.config.recording_dir, SESSION, SESSION, sealed_to)
    disk.open()
    await recogniser_api.start_transcription(services, SESSION, now)
    async with httpx.AsyncClient(base_url=site.url, trust_env=False, timeout=60) as http:
        yield Sitting(
            site, meeting, disk, TranscriberClient(site.url, services.keys.worker_token), http
        )
    await site.stop()
