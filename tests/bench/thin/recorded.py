"""Ends the session, and judges the member's speech in the recording and in the film."""

import asyncio
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

import av
import numpy as np

from server.demo.headless import Account
from tests.bench import speech
from tests.bench.thin.cell import CHAIR
from tests.bench.thin.scene import Figures, Scene
from tests.bench.thin.sound import decoded, intelligibility
from tests.support import drive

Span = tuple[float, float]
FILM_SECONDS = 240  # a guard
# Bytes. The recorder fills holes with packets that have only a header, as silence suppression does.
LARGEST_EMPTY = 5
# Milliseconds of a frame by the configuration in a packet's first byte: RFC 6716, §3.1.
FRAME_MS = (10, 20, 40, 60) * 3 + (10, 20) * 2 + (2.5, 5, 10, 20) * 4
AT_TIMESTAMPS = "aresample=async=1:min_hard_comp=0.01:first_pts=0"


def sound_seconds(packet: bytes) -> float:
    """Returns how long the sound in an Opus packet lasts; 0 for an empty packet."""
    if len(packet) <= LARGEST_EMPTY:
        return 0.0
    frames = (1, 2, 2, packet[1] & 0x3F)[packet[0] & 3]
    return frames * FRAME_MS[packet[0] >> 3] / 1000


def missing_share(spans: Iterable[Span], seconds: float) -> float:
    """Returns the share of the time from 0 to `seconds` that no span covers."""
    covered = position = 0.0
    for start, end in sorted(spans):
        start, end = max(start, position), min(end, seconds)
        if end > start:
            covered += end - start
            position = end
    return 1 - covered / seconds


async def recording(scene: Scene) -> Figures:
    cell, seconds = scene.cell, scene.plan.seconds
    await asyncio.sleep(3)  # the end of the speech is still on the line
    await scene.browser.aclose()
    await drive.give(cell.chair, "abandon", reason="Chỉ đo đường truyền")
    leader = await cell.account(CHAIR.phone)  # with a recent second factor
    film = await _film(leader, cell.chair.path, scene.plan.folder / "film.m4a")
    listing = await leader.get(f"{cell.chair.path}/recording")
    offset = scene.speaking_since - datetime.fromisoformat(listing["started_at"]).timestamp()
    segments = {}  # their files, and their starts within the speech
    for track in listing["tracks"]:
        if track["person"] == cell.row["id"] and track["kind"] == "audio":
            for segment in track["segments"]:
                file = scene.plan.folder / f"segment-{segment['start_ms']}.webm"
                await _download(leader, segment["url"], file)
                segments[file] = segment["start_ms"] / 1000 - offset
    spans = [span for file, start in segments.items() for span in _spans(file, start)]
    return {
        "missing_percent": round(100 * missing_share(spans, seconds), 1),
        "stoi": intelligibility(scene.spoken, _joined(segments, seconds)),
        "film_stoi": intelligibility(scene.spoken, decoded(film, "-ss", offset, "-t", seconds)),
    }


async def _film(leader: Account, session_path: str, file: Path) -> Path:
    films = f"{session_path}/films"
    async with asyncio.timeout(FILM_SECONDS):
        await asyncio.sleep(8)  # the recorder finishes its files
        await leader.post(f"{films}/audio")
        is_making = True
        while is_making:
            await asyncio.sleep(1)
            listed = (await leader.get(films))["films"]
            is_making = any(film["state"] == "making" for film in listed)
    await _download(leader, f"{films}/audio", file)
    return file


async def _download(leader: Account, url: str, file: Path) -> None:
    answer = await leader.http.get(url)
    await asyncio.to_thread(file.write_bytes, answer.raise_for_status().content)


def _spans(file: Path, start: float) -> list[Span]:
    with av.open(file) as container:
        packets = [(p.pts / 1000, bytes(p)) for p in container.demux(audio=0) if p.size]
    return [(start + at, start + at + sound_seconds(data)) for at, data in packets]


def _joined(segments: dict[Path, float], seconds: int) -> speech.Signal:
    sound = np.zeros(seconds * speech.RATE)
    for file, start in segments.items():
        at = round(start * speech.RATE)
        piece = decoded(file, "-af", AT_TIMESTAMPS)[max(0, -at) :]
        place = sound[max(0, at) :][: len(piece)]
        place += piece[: len(place)]
    return sound
