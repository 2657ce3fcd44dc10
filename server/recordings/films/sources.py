"""Loads a film's source material: a finished recording and its session's log."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from recording import manifest
from recording.playback import Timeline
from server.base.errors import Conflict, NotFound, Unavailable
from server.base.threads import in_thread_pool
from server.recordings.committee.received import load_recording_index
from server.recordings.drops import is_late_track
from server.recordings.films.script import EditList
from server.recordings.films.title import title_card
from server.recordings.playback.reader import RecordingReader, open_recording
from server.recordings.queries import received_files
from server.recordings.timeline import recording_of, segment_name
from server.session.log.fold import fold
from server.session.log.state import State
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.meeting import events
from server.verify.recording.supplement import is_late

MAX_HOURS = 24
HOUR_MS = 3_600_000
RECORDER_GRACE_PERIOD = timedelta(minutes=10)  # after this the recorder may never finish
_DAMAGE_CODES = ("recording_damaged", "recording_altered", "recording_file_altered")


@dataclass(slots=True)
class Footage:
    script: EditList
    state: State
    reader: RecordingReader
    within_reach: dict[str, tuple[str, int]]  # track and number, by the name in the script
    at_the_cell: set[str]  # the names of those that this committee has not received

    @property
    def manifest_line(self) -> dict[str, Any]:
        """The seq and hash of the manifest's last segment record, which covers all earlier ones."""
        live_records = (record for record in self.reader.records.values() if not is_late(record))
        last_record = max(live_records, key=lambda record: record["seq"])
        return {"seq": last_record["seq"], "hash": manifest.digest(manifest.encode(last_record))}

    async def files(self, names: Iterable[str]) -> dict[str, bytes]:
        """Returns the decrypted content of the requested segments that are available and intact.

        Raises Refused for a failure that affects every file, such as a missing key or a store
        outage.
        """
        plaintexts = {}
        for name in names:
            try:
                if name in self.within_reach:
                    plaintexts[name] = await self.reader.read_plaintext(*self.within_reach[name])
            except (NotFound, Conflict, Unavailable) as refusal:
                if refusal.code == "recording_file_elsewhere":
                    # Do not wait for the cell again for each of its other files.
                    for name_at_cell in self.at_the_cell:
                        self.within_reach.pop(name_at_cell, None)
                elif refusal.code not in _DAMAGE_CODES:
                    raise
        return plaintexts


async def load_footage(services: CoreServices, session_id: str) -> Footage:
    """Loads a finished recording and its edit list. Raises NotFound, Conflict or Unavailable."""
    reader = await open_recording(services, session_id)
    read = services.database.read
    row = await read(peers.received, session_id)
    state: State | None
    if row and (index := await load_recording_index(services, row)):
        file_rows = await read(received_files.list_files, row.peer_id, session_id)
        stored_names = {file.name for file in file_rows if file.kept_at}
        state = index.state
        if state.ended_at is None:  # only ended sessions are reported
            raise Conflict("film_without_log")
        names_at_cell = {
            script_name for name, script_name in index.files.items() if name not in stored_names
        }
    else:
        entries = await read(events.entries_after, session_id, 0)
        state = await in_thread_pool(fold, session_id, (entry.logged() for entry in entries))
        names_at_cell = set()
    live_timeline = _without_late_speech(reader.timeline)
    if state is None or state.ended_at is None or not live_timeline.tracks:
        raise Conflict("film_too_early")
    if not reader.timeline.ended and services.clock() - state.ended_at < RECORDER_GRACE_PERIOD:
        raise Conflict("film_too_early")
    recording = await in_thread_pool(recording_of, state, live_timeline, "")
    script = EditList(recording, await in_thread_pool(title_card, state))
    if script.length > MAX_HOURS * HOUR_MS:
        raise Conflict("film_too_long", hours=MAX_HOURS)
    segment_by_name = {segment_name(*key): key for key in reader.records}
    return Footage(script, state, reader, segment_by_name, names_at_cell)


def _without_late_speech(timeline: Timeline) -> Timeline:
    """Removes audio uploaded after dropouts, so an MP4 export never depends on its arrival."""
    tracks = tuple(track for track in timeline.tracks if not is_late_track(track))
    segments = [segment for track in tracks for segment in track.segments]
    start = min((segment.start_ms for segment in segments), default=0)
    end = max((segment.start_ms + segment.duration_ms for segment in segments), default=0)
    return replace(timeline, tracks=tracks, start_ms=start, end_ms=end)


def film_file_name(kind: str, part: int | None = None) -> str:
    """Returns the storage name of a recording's MP4 export, or of one of its parts."""
    return f"film-{kind}.mp4" if part is None else f"film-{kind}-{part}.mkv"
