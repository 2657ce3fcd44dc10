"""The spoken lines of the simulated people.

They are kept in `voices/`, so that the demo needs no speech synthesiser.
`python -m server.demo.speech` makes them again with espeak-ng.
"""

import hashlib
from collections.abc import Iterable, Sequence
from itertools import islice
from pathlib import Path
from statistics import median

from server.demo.people import MINUTE_TAKER, FictionalPerson
from server.demo.script import COMMENTER, LINES, OPINIONS, READ_OUT_LINES
from signaling.client import assets
from signaling.client.assets import Frame
from signaling.shared.files import children

VOICES = Path(__file__).parent / "voices"
PACKET_SECONDS = 0.02
LEAD_PACKETS = 15  # of silence before a line, while the listeners learn of the open microphone
TAIL_PACKETS = 10  # of silence after it
PACKETS_PER_PICTURE = 5
# Sound levels in -dBov, so a smaller number is louder.
WIDE_OPEN_LEVEL = 21
HALF_OPEN_LEVEL = 32
# The options of espeak-ng, by person: accent and variant, pitch, and words a minute.
ESPEAK_OPTIONS = {
    "chung": "-v vi+m3 -p 32 -s 130",
    "men": "-v vi+f2 -p 55 -s 135",
    "minh": "-v vi+m7 -p 58 -s 140",
    "hoan": "-v vi+f4 -p 78 -s 130",
    "tua": "-v vi+m1 -p 22 -s 125",
    "ngoc": "-v vi+f3 -p 62 -s 125",
    "duyen": "-v vi+f5 -p 45 -s 120",
    "thinh": "-v vi+m2 -p 45 -s 135",
}


def sound_of(speaker: FictionalPerson, text: str) -> Sequence[Frame]:
    return assets.read(voice_file(speaker, text)).frames


def mouth_for(coming_sound: Iterable[Frame]) -> int:
    """Returns the mouth of the next picture, as an index into `portraits.MOUTHS`."""
    levels = [packet.level for packet in islice(coming_sound, PACKETS_PER_PICTURE)]
    if not levels or median(levels) > HALF_OPEN_LEVEL:
        return 0
    return 1 if median(levels) > WIDE_OPEN_LEVEL else 2


def voice_file(speaker: FictionalPerson, text: str) -> Path:
    """Names the file by its words and voice, so that a changed line cannot play its old sound."""
    source = f"{ESPEAK_OPTIONS[speaker.slug]} {text}"
    digest = hashlib.sha256(source.encode()).hexdigest()
    return VOICES / f"{speaker.slug}-{digest[:8]}.audio"


def spoken_texts() -> list[tuple[FictionalPerson, str]]:
    """Lists everything that a simulated person may say."""
    return [
        *((line.speaker, line.vi) for line in LINES),
        *((MINUTE_TAKER, line.vi) for line in READ_OUT_LINES),
        *((COMMENTER, opinion) for opinion in OPINIONS),
    ]


def _synthesise_all() -> None:
    from recording import synthetic  # loads FFmpeg

    for old_file in children(VOICES, "*.audio"):
        old_file.unlink()
    for speaker, text in spoken_texts():
        sound = synthetic.utterance(text, ESPEAK_OPTIONS[speaker.slug].split())
        assets.write(voice_file(speaker, text), sound)


if __name__ == "__main__":
    _synthesise_all()
