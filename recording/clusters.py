"""Writes a segment's frames as the blocks of WebM clusters (RFC 9559 §10). Pure.

`from_units` is the reference, and the fallback for `signaling/native/clusters.c`."""

import struct
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from recording import journal
from recording.journal import RATES, Unit
from signaling.client.interface import Kind, opus
from signaling.native import native_module, uncleared

CLUSTER_MS = 5000  # a video keyframe begins a cluster too
SIMPLE_BLOCK = 0xA3
ROOM_FOR_PAUSES = 1 << 14  # bytes: empty packets for 40 seconds
_BLOCK = struct.Struct("!BhB")  # track, ms from the cluster's start, flags


class Cluster(NamedTuple):
    ms: int
    key: bool  # playback can begin here
    blocks: bytearray | memoryview


class Clusters(NamedTuple):
    items: list[Cluster]
    ticks: int  # from the first frame to the last
    stereo: bool


def element_head(element_id: int, size: int) -> bytes:
    """Encodes an EBML element's id and size; a size of all ones is reserved (RFC 8794 §6.2)."""
    width = ((size + 1).bit_length() + 6) // 7
    name = element_id.to_bytes((element_id.bit_length() + 7) // 8)
    return name + (size | 1 << 7 * width).to_bytes(width)


def milliseconds(kind: Kind, ticks: int) -> int:
    return (ticks * 1000 + RATES[kind] // 2) // RATES[kind]


def from_units(kind: Kind, units: Sequence[Unit], last_ticks: int) -> Clusters:
    """Groups frames into clusters that start at 0; the last frame lasts `last_ticks`."""
    if not units:
        return Clusters([], 0, False)
    items = list[Cluster]()
    blocks = bytearray()
    ms = 0
    is_video = kind == "video"
    stored_units = units if is_video else _without_pauses(units, last_ticks)
    for unit in stored_units:
        ms = max(ms, milliseconds(kind, unit.ticks - units[0].ticks))
        if not items or (is_video and unit.key) or ms - items[-1].ms >= CLUSTER_MS:
            items.append(Cluster(ms, unit.key, blocks := bytearray()))
        # Safari drops shorter audio packets, which would leave a hole in every pause.
        data = unit.data if is_video else opus.at_least_two_bytes(unit.data)
        blocks += element_head(SIMPLE_BLOCK, _BLOCK.size + len(data))
        blocks += _BLOCK.pack(0x81, ms - items[-1].ms, unit.key << 7) + data
    stereo = not is_video and any(opus.is_stereo(unit.data) for unit in units)
    return Clusters(items, units[-1].ticks - units[0].ticks, stereo)


def from_records(kind: Kind, records: memoryview, last_ticks: int) -> Clusters:
    """Does the same for a journal's records, up to the first damaged one."""
    if (module := native_module()) is not None:
        ffi = module.ffi
        size = len(records)
        room = len(records) + ROOM_FOR_PAUSES
        native_result = ffi.new("clusters_t *")
        output_buffer = uncleared(ffi)("uint8_t[]", room)
        source = ffi.from_buffer("uint8_t[]", records)
        if module.lib.webm_clusters(
            source, size, kind == "video", last_ticks, native_result, output_buffer, room
        ):
            items = []
            offset = 0
            blocks = memoryview(ffi.buffer(output_buffer))
            for cluster in native_result.list[0 : native_result.count]:
                items.append(Cluster(cluster.ms, bool(cluster.key), blocks[offset : cluster.end]))
                offset = cluster.end
            return Clusters(items, native_result.ticks, bool(native_result.stereo))
    return from_units(kind, journal.records(bytes(records), 0)[0], last_ticks)


def _without_pauses(units: Sequence[Unit], last_ticks: int) -> Iterator[Unit]:
    """Fills pauses with empty packets.

    Silence suppression (DTX) and loss leave packets out. Players join what they decode end to end,
    so without the empty packets the audio would run ahead of the video.
    """
    audio_end = units[0].ticks
    ends = [unit.ticks for unit in units[1:]] + [units[-1].ticks + last_ticks]
    for unit, end in zip(units, ends, strict=True):
        yield unit
        audio_end += opus.samples(unit.data) or 0
        while (empty_packet := opus.concealed(unit.data, end - audio_end)) is not None:
            yield Unit(audio_end, unit.arrival_ns, unit.key, empty_packet)
            audio_end += opus.samples(empty_packet) or 0
