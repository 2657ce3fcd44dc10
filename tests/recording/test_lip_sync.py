"""Lip sync over two simulated hours, in the files that the player gets and in the film."""

from bisect import bisect_left
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import av
import pytest

from recording.playback import timeline
from recording.verify import verify
from server.recordings.films import render
from server.recordings.films.script import PART_MS, EditList
from server.recordings.models import Recording
from server.recordings.timeline import recording_of, segment_name
from signaling.client import assets
from tests.recording import drifting
from tests.server.recordings.films import watching
from tests.support.meeting import meeting

APART = 80  # ms
SEED = 1


@dataclass
class Session:
    served: Recording
    files: dict[str, Path]
    marks: dict[str, bytes]  # the first frame of a flash and of a tone
    mishaps: list[drifting.Mishap]

    def onsets(self, kind: str) -> Iterator[int]:
        """Plays as browsers do: pictures by their timestamps, and audio packets back to back."""
        for track in self.served.tracks:
            if track.kind == kind:
                for segment in track.segments:
                    with av.open(self.files[segment.url[1:]], format="webm") as file:
                        played = 0
                        for packet in file.demux():
                            if bytes(packet) == self.marks[kind]:
                                yield segment.start_ms + (played if kind == "audio" else packet.pts)
                            played += packet.duration or 0


def simulate(root: Path, flash_and_beep: tuple[Path, Path], seed: int) -> Session:
    video, audio = map(assets.read, flash_and_beep)
    mishaps = drifting.record(root, video, audio, seed)
    assert verify(root / "s1") is None
    line = timeline(root / "s1")
    files = {
        segment_name(track.track, segment.index): root / "s1" / segment.file
        for track in line.tracks
        for segment in track.segments
    }
    marks = {"video": video.frames[drifting.FLASH].data, "audio": audio.frames[drifting.TONE].data}
    return Session(recording_of(meeting().state, line, ""), files, marks, mishaps)


@pytest.fixture(scope="module")
def session(flash_and_beep: tuple[Path, Path], tmp_path_factory: pytest.TempPathFactory) -> Session:
    return simulate(tmp_path_factory.mktemp("drifting"), flash_and_beep, SEED)


def distances(flashes: list[int], tones: list[int]) -> dict[int, int]:
    """Returns the ms between each tone and its flash, unless the flash was lost."""
    nearest = (flashes[min(bisect_left(flashes, at - 500), len(flashes) - 1)] for at in tones)
    apart = {tone: abs(tone - flash) for tone, flash in zip(tones, nearest, strict=True)}
    return {tone: ms for tone, ms in apart.items() if ms <= 500}


def test_player_gets_every_tone_with_its_flash(session: Session) -> None:
    tones = list(session.onsets("audio"))
    apart = distances(sorted(session.onsets("video")), tones)
    worst = dict.fromkeys(drifting.MISHAPS, 0)
    for at, ms in apart.items():
        name = session.mishaps[at // 1000 // drifting.EPISODE].name
        worst[name] = max(worst[name], ms)
    print(f"ms apart at worst, of {len(apart)} tones: {worst}")
    assert len(apart) > 0.99 * len(tones) > 6000
    assert max(worst.values()) <= APART


@pytest.mark.needs("ffmpeg")
@pytest.mark.slow(slice=5)
async def test_film_keeps_every_tone_with_its_flash(session: Session, tmp_path: Path) -> None:
    """Renders and joins the parts with the last dropout, the last late report and the end."""
    last = {mishap.name: int(mishap.begin * 1000) // PART_MS for mishap in session.mishaps}
    script = EditList(session.served)
    chosen = last["dropout"], last["late report"], script.parts - 1
    files = {name: path.read_bytes() for name, path in session.files.items()}
    for place, number in enumerate(chosen):
        data, _ = await render.render_part(script.part(number), files, 1, tmp_path)
        (tmp_path / f"{place}.mkv").write_bytes(data)
    script.parts = len(chosen)
    film = await render.join_parts(script, True, tmp_path)
    # A part may begin in the middle of a flash.
    tones = [at for at in watching.beeps(film) if 500 < at % PART_MS < PART_MS - 500]
    apart = distances(watching.flashes(film), tones)
    print(f"ms apart at worst, of {len(apart)} tones: {max(apart.values())}")
    assert len(apart) > 80
    assert max(apart.values()) <= APART
