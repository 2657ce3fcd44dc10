"""Tests a recording job through disk failures and disconnections, with a fake client."""

import asyncio
from collections.abc import AsyncIterator
from pathlib import Path

import pytest

from recording.job import JobSpec, RecordingJob
from recording.playback import timeline
from recording.status import is_fresh
from recording.verify import verify
from signaling.client import assets
from signaling.client.interface import Participant, RemoteTrack
from signaling.client.publication import Publication

pytestmark = pytest.mark.core

NOWHERE = "ws://127.0.0.1:9"
SECOND = 1_000_000_000
TRACK = RemoteTrack("TR_1", "audio", "microphone", "an", "PA_1", "audio/opus", 1, False)


class Room:
    """A fake media client that calls the recording job's handlers in virtual time."""

    def __init__(self, root: Path, sound: Path, confirm_seconds: int = 5) -> None:
        self.now = 1_795_000_000 * SECOND
        self._epoch = self.now
        spec = JobSpec("s1", "room", NOWHERE, "token", confirm_seconds)
        self.job = RecordingJob(spec, root, clock=lambda: self.now)
        self._publication = Publication(assets.read(sound), "microphone", muted=False)

    def join(self, muted: bool = False) -> None:
        self.job.on_connected("RM")
        tracks = (("TR_1", "microphone", muted),)
        self.job.on_participants([Participant("PA_1", "an", "An", tracks)])
        self.job.on_track(TRACK)

    async def speak(self, seconds: float) -> None:
        end = self.now + int(seconds * SECOND)
        while self.now < end:
            packets, _ = self._publication.due((self.now - self._epoch) / SECOND)
            for packet in packets:
                self.job.on_rtp(TRACK, packet, self.now)
            self.now += SECOND // 50
        await self.job.flush()

    async def until_gap(self) -> None:
        """Waits until the job reports a gap, which its real-time tick does once a second."""
        async with asyncio.timeout(40):
            while not self.job.status().gaps:  # noqa: ASYNC110
                await asyncio.sleep(0.05)


@pytest.fixture
async def room(tmp_path: Path, flash_and_beep: tuple[Path, Path]) -> AsyncIterator[Room]:
    fake = Room(tmp_path, flash_and_beep[1])
    await fake.job.start()
    yield fake
    await fake.job.stop(final=True)


async def test_track_is_fresh_after_write_and_stale_seconds_later(room: Room) -> None:
    assert room.job.status().state == "waiting"
    room.join()
    await room.speak(2)
    (track,) = room.job.status().tracks
    assert track.fresh
    assert room.now // 1_000_000 - track.last_written_ms < 100
    room.now += 6 * SECOND
    assert not room.job.status().tracks[0].fresh


@pytest.mark.parametrize(
    ("age_ms", "muted", "fresh"), [(5000, False, True), (5001, False, False), (0, True, False)]
)
def test_a_track_is_fresh_only_if_recent_and_not_muted(age_ms: int, muted: bool, fresh: bool):
    assert is_fresh(10_000, muted, 10_000 + age_ms, confirm_seconds=5) == fresh


async def test_track_freshness_period_follows_session_setting(
    tmp_path: Path, flash_and_beep: tuple[Path, Path]
) -> None:
    patient = Room(tmp_path, flash_and_beep[1], confirm_seconds=20)
    await patient.job.start()
    patient.join()
    await patient.speak(2)
    patient.now += 15 * SECOND
    assert patient.job.status().tracks[0].fresh
    patient.now += 6 * SECOND
    assert not patient.job.status().tracks[0].fresh
    await patient.job.stop(final=True)


async def test_disk_failure_is_reported_and_recording_resumes_afterwards(
    room: Room, tmp_path: Path
) -> None:
    room.join()
    await room.speak(3)
    directory = tmp_path / "s1"
    directory.rename(tmp_path / "gone")
    directory.write_text("in the way, as a full disk would be")
    room.job.on_track_ended(TRACK)
    room.job.on_track(TRACK)
    await room.speak(2)
    status = room.job.status()
    assert status.state == "waiting"
    assert "disk" in status.problem
    assert not any(track.fresh for track in status.tracks[1:])
    directory.unlink()
    (tmp_path / "gone").rename(directory)
    await room.speak(1)
    await room.speak(3)
    await room.until_gap()
    assert room.job.status().state == "recording"
    assert room.job.status().tracks[0].fresh
    room.job.on_track_ended(TRACK)
    await room.job.flush()
    line = timeline(directory)
    assert verify(directory) is None
    assert [gap.reason for gap in line.gaps] == ["disk"]
    assert sum(s.duration_ms for t in line.tracks for s in t.segments) > 5000


async def test_gaps_stay_in_job_status_until_acknowledged(room: Room) -> None:
    room.join()
    await room.speak(2)
    room.job.on_closed("the cable was pulled", False)
    room.now += 4 * SECOND
    assert room.job.status().problem == "cut off from the room: the cable was pulled"
    room.join()
    await room.speak(4)
    await room.until_gap()
    status = room.job.status()
    (gap,) = status.gaps
    assert (gap.id, gap.reason) == (1, "disconnected")
    assert 3900 < gap.to_ms - gap.from_ms < 4200
    assert room.job.status().gaps == (gap,)
    room.job.acknowledged(status)
    assert room.job.status().gaps == ()


@pytest.mark.parametrize(("returns", "seconds"), [(True, 11), (False, 5)])
async def test_gap_lasts_until_senders_follow_to_another_node(
    room: Room, returns: bool, seconds: int
) -> None:
    room.join()
    await room.speak(2)
    room.job.on_track_ended(TRACK)
    room.job.on_closed("the node lost power", False)
    room.now += 5 * SECOND
    room.job.on_connected("RM")
    room.now += 6 * SECOND
    await asyncio.sleep(0.3)  # the job looks at the empty room
    if returns:
        room.job.on_track(TRACK)
        await room.speak(2)
    else:
        room.now += 10 * SECOND
    await room.until_gap()
    (gap,) = room.job.status().gaps
    assert round((gap.to_ms - gap.from_ms) / 1000) == seconds


async def test_segment_is_not_closed_as_stalled_on_first_tick_after_recorder_froze(room: Room):
    room.join()
    await room.speak(2)
    ticks, flush = asyncio.Queue(), room.job.flush

    async def flush_and_tell() -> None:
        await flush()
        ticks.put_nowait(room.job.status().segments)

    room.job.flush = flush_and_tell
    await ticks.get()
    room.now += 7 * SECOND
    assert await ticks.get() == 0, "the segment waits for what has not been read"
    assert await ticks.get() == 1, "nothing came after all"


async def test_speech_span_in_timeline_ends_when_speaker_leaves(room: Room, tmp_path: Path) -> None:
    room.join()
    await room.speak(1)
    room.job.on_speakers([("PA_1", 0.5)])
    room.job.on_track_ended(TRACK)
    room.job.on_participants([Participant("PA_2", "an", "An", ())])  # the page was reloaded
    left_ms = room.now // 1_000_000
    room.now += 90 * SECOND
    async with asyncio.timeout(40):
        while not (speech := timeline(tmp_path / "s1").speech):  # noqa: ASYNC110
            await asyncio.sleep(0.05)
    assert [span.to_ms for span in speech] == [left_ms]
