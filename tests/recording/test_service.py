"""Tests the recorder service's reports and recovery against a fake application."""

import asyncio
from collections.abc import Iterator
from pathlib import Path

import pytest

from recording import journal, manifest, service
from recording.app_client import AppClient, Signer
from recording.config import RecorderConfig
from recording.disk import SessionDisk
from recording.job import RecordingJob
from recording.journal import SegmentHead, Unit
from recording.playback import timeline
from recording.track import Append, Begin
from signaling.client import assets
from signaling.client.interface import RemoteTrack
from signaling.client.publication import Publication
from signaling.client.transport import now_ns
from tests.recording.recorder_rig import (
    PATIENCE,
    SERVICE_KEY,
    Application,
    Process,
    application,
    recorder,
    running,
)
from tests.support.waiting import until_blocking

NOWHERE = Process([], "ws://127.0.0.1:9", Path())


@pytest.fixture
def app() -> Iterator[Application]:
    with application() as served:
        yield served


def test_recording_of_session_ended_during_crash_is_finalised_once(
    app: Application, flash_and_beep: tuple[Path, Path], tmp_path: Path
) -> None:
    disk = SessionDisk(tmp_path / "recordings", "s1", "room")
    disk.open()
    head = SegmentHead("TR_1", 0, "audio", "an", "microphone", 0, 0)
    frames = assets.read(flash_and_beep[1]).frames
    data = b"".join(journal.unit_bytes(Unit(f.time, 10**18, True, f.data)) for f in frames)
    disk.apply([Begin(head, b""), Append(head, data, 1)])
    disk.leave()  # as its recorder did by dying
    with running(recorder(tmp_path, app.url)) as process:
        until_blocking(lambda: bool(app.finished))
        assert process.terminate() == 0
    (report,) = app.finished
    assert (report["session_id"], report["segments"]) == ("s1", 1)
    assert 9_900 <= report["duration_ms"] <= 10_000
    assert timeline(disk.directory).ended

    with running(recorder(tmp_path, app.url)) as process:
        seen = app.polls
        until_blocking(lambda: app.polls > seen + 2)
        process.terminate()
    assert len(app.finished) == 1, "an acknowledged end is not told again"


def test_recorder_reports_why_it_cannot_record(app: Application, tmp_path: Path) -> None:
    disk = SessionDisk(tmp_path / "recordings", "broken", "room")
    disk.open()
    disk.leave()
    path = disk.directory / manifest.NAME
    path.write_bytes(path.read_bytes().replace(b'"seq":0', b'"seq":1'))
    app.add("broken", NOWHERE)
    app.add("lonely", NOWHERE)
    with running(recorder(tmp_path, app.url)) as process:
        until_blocking(lambda: {c["session_id"] for c in app.checkpoints} == {"broken", "lonely"})
        process.terminate()
    problems = {c["session_id"]: c["problem"] for c in app.checkpoints if c["state"] == "waiting"}
    assert problems["broken"] == "manifest.jsonl line 1 is out of sequence"
    assert problems["lonely"] == "not joined yet"


def test_recorder_finalises_anothers_recording_only_after_it_died(app: Application, tmp_path: Path):
    disk = SessionDisk(tmp_path / "recordings", "s1", "room")
    disk.open()
    app.elsewhere = ["s1"]
    with running(recorder(tmp_path, app.url)) as process:
        until_blocking(lambda: app.polls > 3)
        app.elsewhere = []  # the session has ended; its recorder is still at it
        seen = app.polls
        until_blocking(lambda: app.polls > seen + 2)
        assert not app.finished
        assert not timeline(disk.directory).ended
        disk.leave()  # dead
        until_blocking(lambda: bool(app.finished))
        process.terminate()
    assert timeline(disk.directory).ended


def test_recorder_refuses_to_start_with_bad_setting(tmp_path: Path) -> None:
    process = recorder(tmp_path, "http://127.0.0.1:9")
    process.environment["CHIBO_APP_URL"] = "127.0.0.1:9"
    with running(process):
        assert process.child is not None
        assert process.child.wait(PATIENCE) != 0
    assert "CHIBO_APP_URL must begin with http://" in process.log.read_text()


async def test_gap_is_reported_without_waiting_for_next_checkpoint(
    app: Application,
    flash_and_beep: tuple[Path, Path],
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    jobs: list[RecordingJob] = []

    class Job(RecordingJob):
        async def start(self) -> None:
            await super().start()
            jobs.append(self)

    monkeypatch.setattr(service, "CHECKPOINT_INTERVAL", 3600.0)
    monkeypatch.setattr(service, "RecordingJob", Job)
    config = RecorderConfig(app.url, SERVICE_KEY, tmp_path / "key.pem", tmp_path / "recordings")
    config.directory.mkdir()
    stop, talk = asyncio.Event(), AppClient(config, Signer.load(config.key_file))

    async def wait_for_report(state: str, *gaps: str) -> None:
        def last() -> tuple[str, list[str]]:
            known = app.checkpoints[-1] if app.checkpoints else {"state": "", "gaps": []}
            return known["state"], [gap["reason"] for gap in known["gaps"]]

        await asyncio.to_thread(until_blocking, lambda: last() == (state, list(gaps)))

    track = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "audio/opus", 1, False)
    voice = Publication(assets.read(flash_and_beep[1]), "microphone", muted=False)

    def heard(seconds: float) -> None:
        for packet in voice.due(seconds)[0]:
            jobs[0].on_rtp(track, packet, now_ns())

    app.add("s1", NOWHERE)
    recording = asyncio.create_task(service.Recorder(config, talk).serve(stop))
    await wait_for_report("waiting")
    jobs[0].on_connected("RM")
    jobs[0].on_track(track)
    heard(0.5)
    await wait_for_report("recording")
    jobs[0].on_closed("the engine was killed", False)
    await wait_for_report("waiting")
    jobs[0].on_connected("RM")
    jobs[0].on_track(track)
    await wait_for_report("recording")
    heard(1.0)
    await wait_for_report("recording", "disconnected")
    stop.set()
    await recording


async def test_checkpoints_continue_while_job_poll_hangs(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    stop = asyncio.Event()

    class Slow(AppClient):
        async def jobs(self, *told):
            if app.polls:
                await stop.wait()
            return await super().jobs(*told)

    monkeypatch.setattr(service, "CHECKPOINT_INTERVAL", 0.2)
    config = RecorderConfig(app.url, SERVICE_KEY, tmp_path / "key.pem", tmp_path / "recordings")
    config.directory.mkdir()
    app.add("s1", NOWHERE)
    recorder = service.Recorder(config, Slow(config, Signer.load(config.key_file)))
    recording = asyncio.create_task(recorder.serve(stop))
    await asyncio.to_thread(until_blocking, lambda: len(app.checkpoints) >= 4)
    assert app.polls == 1
    stop.set()
    await recording
