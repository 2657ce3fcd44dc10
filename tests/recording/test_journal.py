"""Tests reading a recording journal that a crash has damaged."""

from recording import journal

HEAD = journal.head_bytes(journal.SegmentHead("TR_1", 0, "audio", "p01", "microphone", 0, 0))
UNITS = [journal.Unit(960 * n, n, True, b"sound") for n in range(3)]


def test_reading_ends_before_a_record_with_a_wrong_checksum():
    first, second, third = map(journal.unit_bytes, UNITS)
    intact = journal.parse(HEAD + first + second + third)
    assert (list(intact.units), intact.torn) == (UNITS, False)
    damaged = journal.parse(HEAD + first + second[:-1] + b"\0" + third)
    assert (list(damaged.units), damaged.torn) == (UNITS[:1], True)
