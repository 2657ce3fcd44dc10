"""The recording job of one session: a hidden client in the room, a track recorder for each track,
and the storage on disk."""

import asyncio
import contextlib
import logging
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from recording.disk import SessionDisk
from recording.errors import RecordingError
from recording.speech import CameraChoice, Speech, SpeechLog
from recording.status import GapStatus, RecorderStatus, State, TrackStatus, is_fresh
from recording.timing import MinOffset
from recording.track import (
    Append,
    Begin,
    Close,
    Effect,
    Gap,
    TrackRecorder,
    WantKeyframe,
    merge_appends,
)
from signaling.client.client import HeadlessClient
from signaling.client.interface import Participant, RemoteTrack
from signaling.client.transport import now_ns
from signaling.shared.tasks import spawn

log = logging.getLogger(__name__)


TICK = 1.0
POLLS_PER_TICK = 5  # checks whether a gap has ended
BATCH_SECONDS = 0.2  # for which packets that arrive singly are collected
SETTLE_NS = 500_000_000  # participants who were disconnected with us return about when we do
BACK_WITHIN_NS = 3_000_000_000  # a track still silent after this has a problem of its own
REJOIN_WITHIN_NS = 15_000_000_000  # browsers notice a dead media node later than the recorder
RECENT_NS = 20_000_000_000
EXPELLED_RETRY = 2.0
CAPTIONED_TRACKS = 3  # microphones flushed early for live captions
KINDS = {
    "camera": "video",
    "screen_share": "video",
    "microphone": "audio",
    "screen_share_audio": "audio",
}


@dataclass(frozen=True, slots=True)
class JobSpec:
    """The application's instruction to record one session.

    Media older than `confirm_seconds` does not count as recorded; a new `checkpoint_nonce` requests
    a signed status report; `recipient` is the session's age public key, or empty to store segments
    unencrypted.
    """

    session_id: str
    room: str
    livekit_url: str
    token: str
    confirm_seconds: int
    started_at: Any = None
    checkpoint_nonce: str = ""
    recipient: str = ""
    captions: bool = False  # live captions are on: speech is flushed at every poll
    large_cameras: frozenset[str] | None = None  # people recorded large besides speakers; None: all


@dataclass(slots=True)
class _Outage:
    """An interruption: when it began, when the room was joined again, and when each track's media
    resumed."""

    since_ns: int
    reason: str
    expects_tracks: bool = False  # media was arriving when it began
    back_ns: int = 0
    empty_ns: int = 0  # when the room was last seen without the expected tracks
    tracks: dict[str, int] = field(default_factory=dict)


@dataclass(slots=True)
class _Written:
    until_ns: int = 0
    size: int = 0


class RecordingJob:
    """Records one session and handles the events of its media client.

    Call `start`, then `update` and `status`, then `stop`. Raises RecordingError for a bad spec.
    """

    def __init__(
        self,
        spec: JobSpec,
        root: Path,
        *,
        livekit_url: str = "",
        clock: Callable[[], int] = now_ns,
        on_change: Callable[[], None] = lambda: None,
    ) -> None:
        self.spec = spec
        self._clock = clock
        self._on_change = on_change  # recording stopped or resumed, or a gap has ended
        self._disk = SessionDisk(root, spec.session_id, spec.room, spec.recipient)
        self._thread = ThreadPoolExecutor(1, f"disk-{spec.session_id}")
        self._client = HeadlessClient(
            livekit_url or spec.livekit_url, lambda: self.spec.token, self, on_batch=self.on_batch
        )
        self._recorders: dict[str, TrackRecorder] = {}
        self._singles = defaultdict[str, list[tuple[bytes, int]]](list)  # by track, not yet read
        self._indexes: dict[str, int] = {}
        self._publishers: dict[str, MinOffset] = {}
        self._people: Sequence[Participant] = ()
        self._written: dict[str, _Written] = {}
        self._effects: list[Effect] = []
        self._new_gaps: list[tuple[Gap, str, str]] = []
        self._speeches: list[Speech] = []
        self._unacked_gaps: list[GapStatus] = []
        self._speech = SpeechLog()
        self._cameras = CameraChoice()
        self._outage: _Outage | None = None
        self._problem = "not joined yet"
        self._disk_problem = ""
        self._stopped = False
        self._disk_lock = asyncio.Lock()
        self._task: asyncio.Task[None] | None = None
        self._free = 0
        self._last_heard_ns = 0

    async def start(self) -> None:
        """Opens or resumes the recording and joins the room. Raises OSError or RecordingError."""
        await self._open_disk("recorder-restart")
        await self._client.start()
        self._task = spawn(self._run())

    def update(self, spec: JobSpec) -> None:
        self.spec = spec

    @property
    def behind(self) -> float:
        """Seconds for which received packets have been waiting unread."""
        return self._client.unread

    def take_layer(self, layer: int) -> None:
        """Selects the simulcast layer to record. Call several times a second."""
        now = self._clock()
        for identity in self._speech.speaking:
            self._cameras.speaks(identity, now)
        tracks = (recorder.track for recorder in self._recorders.values())
        self._client.take_layer(layer, self._cameras.small(tracks, self.spec.large_cameras, now))

    async def stop(self, *, final: bool) -> dict[str, Any]:
        """Closes all segments and returns the totals. Unless `final`, the recording can resume."""
        await self._client.stop()
        if self._task:
            self._task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._task
        for sid in list(self._recorders):
            self._end(sid, "stopped")
        self._speeches += self._speech.finish()
        if self._outage is not None:
            self._outage.back_ns = self._outage.back_ns or self._clock()
            self._end_gap_if_back(self._clock() + REJOIN_WITHIN_NS)
        await self.flush()
        async with self._disk_lock:
            facts = await self._on_disk(self._disk.end, final)
            self._stopped = True
        self._thread.shutdown()
        return facts

    async def flush(self, *, speech_only: bool = False) -> None:
        """Writes all received media to disk, or only the speech that live captions need."""
        async with self._disk_lock:
            if self._stopped:
                return
            self._read_singles()
            try:
                if self._disk_problem:
                    await self._open_disk("disk")
                    self._start_over()
                waiting = merge_appends(self._effects)
                effects, self._effects = _split_speech(waiting) if speech_only else (waiting, [])
                until, recorded, speech_count = await self._on_disk(
                    self._write, effects, tuple(self._new_gaps), tuple(self._speeches)
                )
            except (OSError, RecordingError) as error:
                self._fail(str(error))
                return
            del self._new_gaps[: len(recorded)]
            del self._speeches[:speech_count]
        self._unacked_gaps += recorded
        for effect in effects:
            if isinstance(effect, Append):
                self._written.setdefault(effect.head.track, _Written()).size += len(effect.data)
        for track, until_ns in until.items():
            self._written.setdefault(track, _Written()).until_ns = until_ns

    def acknowledged(self, status: RecorderStatus) -> None:
        """Stops reporting the gaps in the recording that the application has acknowledged."""
        known_gap_ids = {gap.id for gap in status.gaps}
        self._unacked_gaps = [gap for gap in self._unacked_gaps if gap.id not in known_gap_ids]

    def status(self) -> RecorderStatus:
        now_ms = self._clock() // 1_000_000
        tracks = []
        for person in self._people:
            for sid, source, muted in person.tracks:
                written = self._written.get(sid, _Written())
                last_ms = written.until_ns // 1_000_000
                # Clients report a static screen share as muted, although it is still visible.
                silent = muted and source != "screen_share"
                tracks.append(
                    TrackStatus(
                        sid,
                        person.identity,
                        source,
                        KINDS.get(source, "unknown"),
                        last_ms,
                        written.size,
                        is_fresh(last_ms, silent, now_ms, self.spec.confirm_seconds),
                        muted,
                    )
                )
        problem = self._disk_problem or self._problem
        state: State = "waiting" if problem else "recording"
        if self._stopped:
            state = "stopped"
        return RecorderStatus(
            self.spec.session_id,
            self._disk.seq,
            self._disk.head,
            tuple(tracks),
            tuple(self._unacked_gaps),
            self._disk.segments,
            self._disk.size,
            self._free,
            state,
            problem,
            now_ms,
            tuple(person.identity for person in self._people if not person.tracks),
            self._speech.recent(now_ms),
        )

    async def _run(self) -> None:
        while True:
            deadline_ns = self._clock() + int(TICK * 1e9)
            await self._until_tick()
            self._read_singles()
            now = self._clock()
            # Packets that are still unread, or arrived while this process stalled, are not lost.
            read_until = min(deadline_ns, now - int(self.behind * 1e9))
            for sid, recorder in self._recorders.items():
                self._take(sid, recorder.tick(read_until))
                if (track := recorder.track).source != "screen_share_audio":
                    self._speech.level(track.participant_identity, recorder.take_level(), now)
            self._speeches += self._speech.tick(now)
            await self.flush()

    async def _until_tick(self) -> None:
        for _ in range(POLLS_PER_TICK):
            await asyncio.sleep(TICK / POLLS_PER_TICK)
            if self._end_gap_if_back(self._clock()):
                await self.flush()
                self._on_change()
            elif self.spec.captions and not self._disk_problem:
                await self.flush(speech_only=True)

    async def _on_disk[**P, T](self, work: Callable[P, T], *args: P.args, **_: P.kwargs) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._thread, work, *args)

    async def _open_disk(self, reason: str) -> None:
        resumed = await self._on_disk(self._disk.open)
        self._free = await self._on_disk(self._disk.free)
        self._indexes.update(resumed.next_index)
        if resumed.last_ms and self._outage is None:
            self._outage = _Outage(resumed.last_ms * 1_000_000, reason)

    def _write(
        self,
        effects: Sequence[Effect],
        gaps: Sequence[tuple[Gap, str, str]],
        speeches: Sequence[Speech],
    ) -> tuple[dict[str, int], list[GapStatus], int]:
        until = self._disk.apply(effects)
        recorded = []
        for gap, track, participant in gaps:
            number = self._disk.gap(gap, track, participant)
            recorded.append(
                GapStatus(number, track, participant, gap.from_ms, gap.to_ms, gap.reason)
            )
        for speech in speeches:
            self._disk.record(
                "speech",
                participant=speech.participant,
                from_ms=speech.from_ms,
                to_ms=speech.to_ms,
                level=speech.level,
            )
        self._free = self._disk.free()
        return until, recorded, len(speeches)

    def _fail(self, problem: str) -> None:
        """Handles a disk failure: open segments are cut off, and nothing is buffered in memory."""
        log.error("%s: the disk refuses: %s", self.spec.session_id, problem)
        self._disk_problem = f"the disk refuses: {problem}"
        self._effects.clear()
        if self._outage is None:
            self._outage = _Outage(self._clock(), "disk")

    def _start_over(self) -> None:
        """Starts new segments after the disk has recovered and the old ones were finished."""
        self._disk_problem = ""
        self._effects.clear()
        if self._outage is not None and not self._problem:
            self._outage.back_ns = self._clock()
        for sid, recorder in list(self._recorders.items()):
            self._recorders[sid] = self._recorder(recorder.track, recorder.muted)
            self._client.request_keyframe(sid)

    def _recorder(self, track: RemoteTrack, muted: bool) -> TrackRecorder:
        sid = track.sid
        if sid in self._recorders:
            self._indexes[sid] = self._recorders[sid].next_index
        publisher = self._publishers.setdefault(track.participant_sid, MinOffset())
        now = self._clock()
        recorder = TrackRecorder(track, publisher, self._indexes.get(sid, 0), now)
        recorder.set_muted(muted, now)
        return recorder

    def _read_singles(self) -> None:
        """Records the packets that arrived singly. Call before anything else touches a track."""
        while self._singles:
            sid, packets = self._singles.popitem()
            self._take(sid, self._recorders[sid].packets_at_once(packets))

    def _take(self, sid: str, effects: list[Effect]) -> None:
        for effect in effects:
            if isinstance(effect, WantKeyframe):
                self._client.request_keyframe(sid)
            elif isinstance(effect, Gap):
                track = self._recorders[sid].track
                self._new_gaps.append((effect, sid, track.participant_identity))
            elif not self._disk_problem:
                self._effects.append(effect)
                if self._outage is not None and isinstance(effect, Append):
                    self._outage.tracks.setdefault(sid, effect.until_ns)

    def _end_gap_if_back(self, now: int) -> bool:
        """Ends the outage once all unmuted tracks are back or overdue; returns whether it did."""
        outage = self._outage
        if outage is None or not outage.back_ns or self._disk_problem:
            return False
        if now - outage.back_ns < SETTLE_NS:
            return False
        is_empty = outage.expects_tracks and not self._recorders
        if is_empty and now - outage.back_ns < REJOIN_WITHIN_NS:
            outage.empty_ns = now
            return False
        missing = any(
            not recorder.muted and sid not in outage.tracks
            for sid, recorder in self._recorders.items()
        )
        overdue = is_empty or now - max(outage.back_ns, outage.empty_ns) > BACK_WITHIN_NS
        if overdue or (outage.tracks and not missing):
            self._outage = None
            until = max([outage.since_ns, outage.back_ns, *outage.tracks.values()])
            gap = Gap(outage.since_ns // 1_000_000, until // 1_000_000, outage.reason)
            self._new_gaps.append((gap, "", ""))
            return True
        return False

    def _end(self, sid: str, why: str) -> None:
        self._read_singles()
        recorder = self._recorders.get(sid)
        if recorder is not None:
            self._take(sid, recorder.end(why))
            self._indexes[sid] = recorder.next_index
            del self._recorders[sid]

    # Callbacks of the media client.

    def on_connected(self, room_sid: str) -> None:
        self._problem = ""
        if self._outage is not None:
            self._outage.back_ns = self._clock()
        self._on_change()

    def on_track(self, track: RemoteTrack) -> None:
        self._end(track.sid, "ended")
        self._recorders[track.sid] = self._recorder(track, track.muted)

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        if track.sid in self._recorders:
            self._last_heard_ns = arrival_ns
            if not self._singles:
                asyncio.get_running_loop().call_later(BATCH_SECONDS, self._read_singles)
            self._singles[track.sid].append((packet, arrival_ns))

    def on_batch(self, track: RemoteTrack, packets: Sequence[tuple[bytes, int]]) -> None:
        recorder = self._recorders.get(track.sid)
        if recorder is not None:
            self._last_heard_ns = max(self._last_heard_ns, packets[-1][1])
            self._take(track.sid, recorder.packets_at_once(packets))

    def on_sender_report(self, track: RemoteTrack, ntp: int, rtp: int, arrival_ns: int) -> None:
        self._read_singles()
        recorder = self._recorders.get(track.sid)
        if recorder is not None:
            recorder.sender_report(ntp, rtp)

    def on_track_muted(self, track_sid: str, muted: bool) -> None:
        self._read_singles()
        recorder = self._recorders.get(track_sid)
        if recorder is not None:
            if recorder.muted and not muted and recorder.track.source == "microphone":
                # Switch early, so that the first word is recorded in the large layer.
                self._cameras.speaks(recorder.track.participant_identity, self._clock())
            self._take(track_sid, recorder.set_muted(muted, self._clock()))

    def on_track_ended(self, track: RemoteTrack) -> None:
        self._end(track.sid, "ended")

    def on_participants(self, participants: Sequence[Participant]) -> None:
        # No server announces that a speaker who has left has stopped.
        present = {person.sid for person in participants}
        self.on_speakers(
            [(person.sid, 0.0) for person in self._people if person.sid not in present]
        )
        self._people = participants

    def on_speakers(self, levels: Sequence[tuple[str, float]]) -> None:
        identities = {person.sid: person.identity for person in self._people}
        for sid, level in levels:
            if sid in identities:
                self._speech.announced(identities[sid], level, self._clock())

    def on_closed(self, reason: str, final: bool) -> None:
        self._read_singles()
        now = self._clock()
        log.warning("%s: cut off from the room: %s", self.spec.session_id, reason)
        self._problem = f"cut off from the room: {reason}"
        self._people = ()
        self._speeches += self._speech.finish()
        if self._outage is None:
            recent = now - self._last_heard_ns < RECENT_NS
            since = self._last_heard_ns if recent else now
            self._outage = _Outage(since, "disconnected", expects_tracks=recent)
        self._outage.back_ns = 0
        self._outage.tracks.clear()
        self._on_change()
        if final:
            asyncio.get_running_loop().call_later(EXPELLED_RETRY, self._rejoin)

    def _rejoin(self) -> None:
        if self._task is not None and not self._task.done():
            self._client.restart()


def _split_speech(effects: Sequence[Effect]) -> tuple[list[Effect], list[Effect]]:
    """Splits pending disk writes into those of the busiest microphones and the rest."""
    sent_counts = Counter[str]()
    for effect in effects:
        if isinstance(effect, Append) and effect.head.source == "microphone":
            sent_counts[effect.head.track] += len(effect.data)
    tracks = dict(sent_counts.most_common(CAPTIONED_TRACKS))
    speech = list[Effect]()
    other_effects = list[Effect]()
    for effect in effects:
        is_speech = isinstance(effect, Begin | Append | Close) and effect.head.track in tracks
        if is_speech:
            speech.append(effect)
        else:
            other_effects.append(effect)
    return speech, other_effects
