"""The simulated people's pictures pass the committee's search for repeated media."""

from itertools import islice
from random import Random

import av
import numpy as np

from server.demo.media import moving, portrait_of
from server.demo.people import TOUR_CAST
from server.recordings.presence.measures import PICTURE, find_repeats, measure_pictures


def test_simulated_pictures_move_and_do_not_repeat() -> None:
    traces = []
    for person in TOUR_CAST[:2]:
        frames = moving(portrait_of(person), Random(person.slug))
        decoder = av.CodecContext.create("vp8", "r")
        pictures = [
            picture.reformat(64, 36, "gray", interpolation="AREA").to_ndarray()
            for frame in islice(frames, 300)
            for picture in decoder.decode(av.Packet(frame.data))
        ]
        for segment in np.split(np.stack(pictures), 3):
            content, trace = measure_pictures(segment)
            assert content == "moving"
            traces.append(trace)
    assert list(find_repeats(traces, PICTURE)) == []
