"""The lines and phases of the benchmark, and what one run is to measure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from tests.bench.versions import Version
from tests.support.thin_link import CLEAR, Line

BASELINE = "2dd1e24"
LINES: Mapping[str, Line] = {
    "clear": CLEAR,
    "300k": Line(300_000, 0.3, 0.03),
    "100k": Line(100_000, 0.6, 0.05),
    "48k": Line(48_000, 1.0, 0.05),
}
SLOWDOWN: Mapping[str, int] = {"300k": 4}  # of the page's processor, in Chromium
# In the order in which they run. `recording` judges what `speaking` left in recording and film.
PHASES = ("first", "later", "listening", "speaking", "ballot", "widening", "recording")
USUAL_PHASES = tuple(phase for phase in PHASES if phase != "widening")
SPEAKING_SECONDS: Mapping[str, int] = {"clear": 40, "300k": 40, "100k": 40, "48k": 120}
FIGURES = "figures.json"  # in a run's folder


@dataclass(frozen=True, slots=True)
class Plan:
    line: str
    engine: str
    version: Version
    seed: int
    phases: Sequence[str]
    browser: str
    seconds: int  # of speaking
    speech: Path | None  # a folder of WAV files; without one, espeak-ng speaks
    listen_only: bool
    folder: Path  # for the installation, the sounds and the screenshots
