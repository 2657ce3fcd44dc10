"""Tests that batched packets are recorded exactly like packets received one by one."""

import random
from dataclasses import replace
from pathlib import Path

import pytest

from recording import journal
from recording.timing import MinOffset
from recording.track import Append, Close, Effect, TrackRecorder, merge_appends
from signaling.client import assets
from signaling.client.interface import RemoteTrack, rtp
from signaling.client.publication import Publication

SECOND = 1_000_000_000
EPOCH = 1_795_000_000 * SECOND
BATCHES, APART = 125, 0.2


def sent(asset: Path, seed: int, trouble: float) -> list[list[tuple[bytes, int]]]:
    """Returns batches of RTP packets whose sequence numbers and timestamps wrap around.

    `trouble` is the probability of each kind of fault per packet.
    """
    publication, chance = Publication(assets.read(asset), "", muted=False), random.Random(seed)
    batches: list[list[tuple[bytes, int]]] = [[] for _ in range(BATCHES)]
    seq, shift = 65_400, None
    for step in range(BATCHES * 20):
        now, batch = step * APART / 20, batches[step // 20]
        for data in publication.due(now)[0]:
            packet = rtp.parse(data)
            shift = -packet.timestamp - 200_000 if shift is None else shift
            seq, mishap = seq + 1, int(chance.random() / trouble) if trouble else None
            shift += 400_000 * (mishap == 0)
            packet.seq, packet.timestamp = seq & 0xFFFF, packet.timestamp + shift & 0xFFFFFFFF
            if mishap == 1:
                packet.payload = chance.randbytes(chance.randrange(6))
            packet.marker ^= 0x80 * (mishap == 2)
            timed = rtp.build(packet), EPOCH + int(now * SECOND)
            for _ in range({3: 0, 4: 2}.get(mishap, 1)):
                batch.insert(len(batch) - (mishap == 5), timed)
    return batches


def recorded(asset: Path, batches: list[list[tuple[bytes, int]]], at_once: bool) -> list[Effect]:
    kind = assets.read(asset).kind
    source = "camera" if kind == "video" else "microphone"
    track = RemoteTrack("TR_1", kind, source, "an", "PA_1", "", 1, False)
    recorder, effects = TrackRecorder(track, MinOffset(), 0, EPOCH), []
    for number, batch in enumerate(batches, 1):
        if at_once:
            effects += recorder.packets_at_once(batch)
        else:
            effects += [effect for timed in batch for effect in recorder.packet(*timed)]
        if number % 5 == 0:
            effects += recorder.tick(EPOCH + number // 5 * SECOND)
    return effects + recorder.end("ended")


def content(effects: list[Effect]) -> list[object]:
    return [
        replace(effect, data=journal.records(effect.data, 0)[:2])
        if isinstance(effect, Append)
        else effect
        for effect in merge_appends(effects)
    ]


@pytest.mark.parametrize("which", [0, 1], ids=["video", "audio"])
@pytest.mark.parametrize("seed", range(6))
def test_batched_and_single_packets_give_same_segments_and_gaps(
    flash_and_beep: tuple[Path, Path], which: int, seed: int
) -> None:
    asset = flash_and_beep[which]
    batches = sent(asset, seed, trouble=seed * 0.001)
    singly, at_once = recorded(asset, batches, False), recorded(asset, batches, True)
    assert content(at_once) == content(singly)
    assert sum(isinstance(effect, Close) for effect in singly) >= 2
    if not seed:
        assert len(at_once) < 0.8 * len(singly), "the fast path was hardly taken"


def test_audio_stall_inside_batch_ends_segment(flash_and_beep: tuple[Path, Path]):
    asset = flash_and_beep[1]
    packets = [timed for batch in sent(asset, 0, trouble=0)[:10] for timed in batch]
    batches = [[(data, at + 2 * SECOND * (at > EPOCH + SECOND)) for data, at in packets]]
    at_once = recorded(asset, batches, True)
    assert [effect.why for effect in at_once if isinstance(effect, Close)] == ["cut", "ended"]
    assert content(at_once) == content(recorded(asset, batches, False))
