"""Pictures and voices of the simulated people. Neither is played in a loop.

The voices are kept in `voices/`, so that the demo needs no speech synthesiser.
`python -m server.demo.media` makes them again with espeak-ng.
"""

import math
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import cycle, permutations
from pathlib import Path
from random import Random

from server.demo.people import CHAIR, MINUTE_TAKER, PEOPLE, FictionalPerson
from signaling.client import assets
from signaling.client.assets import Asset, Frame

VOICES = Path(__file__).parent / "voices"
VOICE_SECONDS = 5
SENTENCES = {
    "chair": "Đề nghị các đồng chí biểu quyết thông qua nghị quyết về đường ống nước.",
    "report": "Báo cáo chi bộ, khu Nà Lúa trên còn thiếu bốn trăm mét ống nước.",
    "member": "Kính thưa các đồng chí, tôi nhất trí và đề nghị làm ngay trong tháng.",
    "member2": "Nên đào rãnh trước mùa mưa, và nhờ đoàn thanh niên cùng giúp một tay.",
    "member3": "Mọi khoản thu chi cần được dán ở nhà văn hóa để bà con cùng biết.",
}
POSES = 4
MOVES = list(permutations(range(POSES), 2))
REMEMBERED = 7  # poses, which is three seconds
_opinions = cycle(name for name in SENTENCES if name.startswith("member"))


def next_speech(person: FictionalPerson) -> Sequence[Frame]:
    name = {CHAIR: "chair", MINUTE_TAKER: "report"}.get(person) or next(_opinions)
    return assets.read(VOICES / f"{name}.audio").frames


@cache
def portrait_of(person: FictionalPerson) -> Asset:
    """Draws and encodes one clip for each of MOVES. Everybody sits and moves differently."""
    from recording import synthetic  # loads FFmpeg

    rng = Random(person.slug)
    seat = rng.uniform(-70, 70)
    turn = rng.uniform(0, math.tau)
    angles = (turn + math.tau * pose / POSES for pose in range(POSES))
    poses = [(seat + 5 * math.cos(angle), 4 * math.sin(angle)) for angle in angles]
    moves = [(poses[start], poses[end]) for start, end in MOVES]
    return synthetic.movements(person.name, PEOPLE.index(person) * 47 % 360, moves)


def moving(portrait: Asset, rng: Random) -> Iterator[Frame]:
    """Yields endless video from the clips: a walk through the poses that avoids earlier paths."""
    length = len(portrait.frames) // len(MOVES)
    walked = Counter[tuple[int, ...]]()
    path: tuple[int, ...] = (0,)
    while True:
        options = [(*path, pose)[-REMEMBERED:] for pose in range(POSES) if pose != path[-1]]
        rng.shuffle(options)
        path = min(options, key=lambda option: [walked[end] for end in _endings(option)])
        walked.update(_endings(path))
        start = MOVES.index((path[-2], path[-1])) * length
        yield from portrait.frames[start : start + length]


def _endings(path: tuple[int, ...]) -> list[tuple[int, ...]]:
    """Returns the endings of four poses or more, longest first."""
    return [path[start:] for start in range(len(path) - 3)]


if __name__ == "__main__":
    from recording import synthetic

    for speaker, sentence in SENTENCES.items():
        synthetic.speech(VOICES / f"{speaker}.audio", sentence, VOICE_SECONDS)
