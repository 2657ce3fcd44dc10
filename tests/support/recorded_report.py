"""A recorded session between two installations, and altered copies of its recording."""

import json
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from recording import manifest
from recording.disk import SessionDisk
from server.session.log import events
from tests.support.installations import SESSION, Installation, Pair, meeting_of
from tests.support.meeting import Meeting
from tests.support.recorded import Recorded
from tests.support.reported import delivered

Record = dict[str, Any]


def recorded(
    cell_side: Installation,
    *more: tuple[str, int, str, str, float],
    seal: Callable[[bytes], bytes] | None = None,
    quoted: Sequence[str] = (),
) -> Meeting:
    """Returns a closed session with a recording on disk and its checkpoints in the log.

    The minutes give an opinion of each person in `quoted`, although only p04 speaks.
    """
    m = meeting_of(cell_side).gather().open().roll_call().to_items()
    assert m.state.waiting_at
    disk = SessionDisk(cell_side.config.recording_dir, SESSION, SESSION)
    disk.open()
    recording = Recorded(disk, m.state.waiting_at, {}, seal)

    def segment(track: str, index: int, person: str, source: str, after: float) -> None:
        data = f"{track} {index}".encode() * 50
        recording.media = {"video": data, "audio": data}
        recording.segment(track, index, person, source, after)

    def checkpoint() -> None:
        point = events.Checkpointed(
            hash="0" * 64,
            key_id="recorder",
            manifest_seq=disk.seq,
            manifest_head=disk.head,
            nonce="",
            tracks=3,
            segments=disk.segments,
            bytes=disk.size,
        )
        m.append([point], events.RECORDER)

    m.give("p04", "ask-floor")
    m.item("i1").give("p01", "give-floor", person="p04")
    floor_second = (m.state.time - m.state.waiting_at).total_seconds()
    for person in quoted:
        m.give("p01", "note", item="i1", person=person, text="Nhất trí.")
    if quoted:
        recording.speech("p04", floor_second, floor_second + 2)
    segment("TR_cam1", 0, "p01", "camera", 0)
    segment("TR_mic1", 0, "p01", "microphone", 0)
    segment("TR_mic4", 0, "p04", "microphone", 20)
    for extra in more:
        segment(*extra)
    checkpoint()
    m.give("p01", "end-floor").give("p01", "finish-item", item="i1", conclusion="Nhất trí.")
    m.item("i2").voted(p01="approve", p02="approve", p03="approve")
    segment("TR_mic4", 1, "p04", "microphone", 30)
    checkpoint()
    m.to_close()
    segment("TR_mic1", 1, "p01", "microphone", 40)
    facts = disk.end(True)
    finished = {name: facts[name] for name in ("head", "segments", "duration_ms", "bytes")}
    m.append([events.RecordingFinished(**finished)], events.RECORDER)
    return m


def anew(folder: Path, change: Callable[[list[Record]], list[Record]]) -> None:
    """Rewrites the manifest with the records that `change` returns and a valid hash chain."""
    path = folder / manifest.NAME
    chain, lines = manifest.Chain(), b""
    for record in change([json.loads(line) for line in path.read_bytes().splitlines()]):
        line, chain = chain.line(record)
        lines += line
    path.write_bytes(lines)


def without_end(folder: Path) -> None:
    """Removes the segment after the last checkpoint from the manifest and the disk."""

    def change(records: list[Record]) -> list[Record]:
        return [r for r in records if (r.get("track"), r.get("index")) != ("TR_mic1", 1)]

    anew(folder, change)
    (folder / "segments/TR_mic1-00001.webm").unlink()


async def held(pair: Pair) -> Meeting:
    m = await delivered(pair, recorded(pair[0]))
    await pair[0].hold(m)
    return m
