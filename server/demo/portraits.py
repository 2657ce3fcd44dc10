"""The camera pictures of the simulated people, which move without ever looping.

A subprocess draws them once into the demo's folder, because FFmpeg never frees its memory.
"""

import asyncio
import math
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import permutations
from pathlib import Path
from random import Random

from server.config import Config
from server.demo.people import BY_SLUG, PEOPLE, FictionalPerson
from signaling.client import assets
from signaling.client.assets import Asset, Frame
from signaling.shared.files import exists

FOLDER = "portraits-1"  # a new number has the pictures of an existing demo drawn again
FRAME_SECONDS = 0.1
CLIP_FRAMES = 5
POSES = 4
MOVES = list(permutations(range(POSES), 2))
MOUTHS = (0.0, 0.5, 1.0)  # shut, half open, wide open
REMEMBERED = 7  # poses, which is three seconds
HUES = (2, 246, 50, 96, 200, 32, 172)
SHIRTS = ("#3b3654", "#e6dfd3", "#3f5a40", "#4a382c", "#70364a", "#2f4a63", "#b4853f", "#d8dae0")
DARK_HAIR = ("#1f1a17", "#3a2c24")
GREY_HAIR = "#a09d97"
GREY_HAIRED = ("sen", "loi", "phuc")


def portrait_file(config: Config, person: FictionalPerson) -> Path:
    return config.data_dir / "synthetic" / FOLDER / f"{person.slug}.video"


async def draw_missing(config: Config, people: Iterable[FictionalPerson]) -> None:
    files = [portrait_file(config, person) for person in people]
    if missing_files := [str(file) for file in files if not exists(file)]:
        command = (sys.executable, "-P", "-m", "server.demo.portraits", *missing_files)
        await asyncio.to_thread(subprocess.check_call, command)


def draw(person: FictionalPerson) -> Asset:
    """Encodes a clip for each of MOVES, and then a keyframe for each pose with each of MOUTHS."""
    from recording import synthetic  # loads FFmpeg

    number = PEOPLE.index(person)
    figure = synthetic.Figure(
        has_long_hair=synthetic.is_womans_name(person.name),
        hue=HUES[(number - 1) % len(HUES)],
        hair=GREY_HAIR if person.slug in GREY_HAIRED else DARK_HAIR[number % len(DARK_HAIR)],
        shirt=SHIRTS[number % len(SHIRTS)],
    )
    # Everybody sits and moves differently, or the committee would find their pictures repeated.
    rng = Random(person.slug)
    seat = rng.uniform(-40, 40)
    turn = rng.uniform(0, math.tau)
    angles = (turn + math.tau * pose / POSES for pose in range(POSES))
    poses = [(seat + 5 * math.cos(angle), 4 * math.sin(angle)) for angle in angles]
    clips = synthetic.movements(figure, [(poses[start], poses[end]) for start, end in MOVES])
    stills = synthetic.stills(figure, [(pose, mouth) for pose in poses for mouth in MOUTHS])
    return replace(clips, frames=clips.frames + stills.frames)


def moving(portrait: Asset, rng: Random, mouth_now: Callable[[], int]) -> Iterator[Frame]:
    """Yields endless video. `mouth_now` returns an index into MOUTHS for each frame."""
    stills = portrait.frames[len(MOVES) * CLIP_FRAMES :]
    for start_pose, end_pose in _walk(rng):
        first = MOVES.index((start_pose, end_pose)) * CLIP_FRAMES
        is_interrupted = False  # the rest of a clip cannot be decoded after another keyframe
        for frame in portrait.frames[first : first + CLIP_FRAMES]:
            mouth = mouth_now()
            is_interrupted = is_interrupted or mouth > 0
            yield stills[start_pose * len(MOUTHS) + mouth] if is_interrupted else frame


def _walk(rng: Random) -> Iterator[tuple[int, int]]:
    """Yields endless moves between poses, and avoids the paths that it has taken before."""
    walked = Counter[tuple[int, ...]]()
    path: tuple[int, ...] = (0,)
    while True:
        options = [(*path, pose)[-REMEMBERED:] for pose in range(POSES) if pose != path[-1]]
        rng.shuffle(options)
        path = min(options, key=lambda option: [walked[end] for end in _endings(option)])
        walked.update(_endings(path))
        yield path[-2], path[-1]


def _endings(path: tuple[int, ...]) -> list[tuple[int, ...]]:
    """Returns the endings of four poses or more, longest first."""
    return [path[start:] for start in range(len(path) - 3)]


def _draw_into(file: Path) -> None:
    file.parent.mkdir(parents=True, exist_ok=True)
    unfinished = file.with_suffix(".tmp")
    assets.write(unfinished, draw(BY_SLUG[file.stem]))
    unfinished.replace(file)


if __name__ == "__main__":
    for argument in sys.argv[1:]:
        _draw_into(Path(argument))
