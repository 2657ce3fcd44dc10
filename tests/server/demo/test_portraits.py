"""The simulated people's pictures move their mouths, and pass the search for repeated media."""

from collections.abc import Iterable
from itertools import chain, islice, repeat
from random import Random

import av
import numpy as np

from server.demo.people import TOUR_CAST
from server.demo.portraits import draw, moving
from server.demo.script import OBJECTION
from server.demo.speech import PACKETS_PER_PICTURE, mouth_for, sound_of
from server.recordings.presence.measures import PICTURE, find_repeats, measure_pictures
from signaling.client.assets import Frame


def decoded(frames: Iterable[Frame]) -> list[av.VideoFrame]:
    decoder = av.CodecContext.create("vp8", "r")
    return [picture for frame in frames for picture in decoder.decode(av.Packet(frame.data))]


def lip_pixels(picture: av.VideoFrame) -> int:
    face = picture.to_ndarray(format="rgb24")[88:114].astype(int)
    return int((np.abs(face - (0x7C, 0x34, 0x28)).sum(axis=2) < 45).sum())


def test_simulated_pictures_move_and_do_not_repeat() -> None:
    traces = []
    for person in TOUR_CAST[:2]:
        frames = moving(draw(person), Random(person.slug), lambda: 0)
        pictures = [
            picture.reformat(64, 36, "gray", interpolation="AREA").to_ndarray()
            for picture in decoded(islice(frames, 300))
        ]
        for segment in np.split(np.stack(pictures), 3):
            content, trace = measure_pictures(segment)
            assert content == "moving"
            traces.append(trace)
    assert list(find_repeats(traces, PICTURE)) == []


def test_mouth_is_open_while_the_sound_is_loud_and_shut_after_the_line() -> None:
    sound = sound_of(OBJECTION.speaker, OBJECTION.vi)
    starts = range(0, len(sound), PACKETS_PER_PICTURE)
    mouths = chain((mouth_for(sound[start:]) for start in starts), repeat(mouth_for([])))
    frames = moving(draw(OBJECTION.speaker), Random(1), lambda: next(mouths))
    openings = [lip_pixels(picture) for picture in decoded(islice(frames, len(starts) + 20))]
    levels = [np.median([packet.level for packet in sound[at : at + 5]]) for at in starts]
    loud = [opening for opening, level in zip(openings, levels, strict=False) if level < 20]
    quiet = [opening for opening, level in zip(openings, levels, strict=False) if level > 40]
    assert min(loud) > 2 * max(*quiet, *openings[len(starts) :])
