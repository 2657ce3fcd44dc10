"""The journal of an open segment, as the recorder reads it after a crash.

An input is read as a file. It is also read as a head and records, which get correct checksums:
mutations would hardly ever pass those.
"""

from recording import journal
from recording.disk import start_ns
from recording.webm import last_unit_ticks
from tests.fuzz import packets

KIND_AT = 8  # in a record, after its length and checksum


def seeds() -> list[bytes]:
    records = [journal.unit_bytes(journal.Unit(960 * n, n, True, packets.OPUS)) for n in range(2)]
    records.append(journal.clock_bytes(0, 10**18))
    inputs = []
    for kind, source in (("audio", "microphone"), ("video", "camera")):
        head = journal.head_bytes(journal.SegmentHead("TR_1", 0, kind, "p01", source, 320, 180))
        inputs.append(head + b"".join(records))
        inputs.append(packets.join([head, *(record[KIND_AT:] for record in records)]))
    return inputs


def run(data: bytes) -> bool:
    head, *records = packets.split(data)
    checksummed = b"".join(journal._record(record[0], record[1:]) for record in records if record)
    return _read(data) | _read(head + checksummed)


def _read(data: bytes) -> bool:
    parsed = journal.parse(data)
    if parsed is None or not parsed.units:
        return False
    start_ns(parsed)
    last_unit_ticks(parsed.head, parsed.units)
    cut = journal.parse(data[:-1])
    assert cut is not None
    assert cut.units in (parsed.units, parsed.units[:-1])
    return not parsed.torn
