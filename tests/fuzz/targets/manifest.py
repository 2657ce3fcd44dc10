"""A recording's manifest, as the fixity check, the player and the verifier read it.

An input is read as it is, and again with its hash chain repaired.
"""

import json
from contextlib import suppress
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory

from recording import journal, manifest, playback
from recording.disk import SessionDisk
from recording.errors import BadManifest
from recording.track import Append, Begin, Close, Gap
from recording.verify import verify
from server.verify.recording import manifest as verifier
from tests.fuzz import packets


@cache
def _recording() -> tuple[TemporaryDirectory[str], Path, bytes]:
    """Creates a recording; returns its temporary folder, its directory and its manifest."""
    root = TemporaryDirectory()
    disk = SessionDisk(Path(root.name), "session", "room")
    disk.open()
    head = journal.SegmentHead("TR_1", 0, "audio", "p01", "microphone", 0, 0)
    unit = journal.unit_bytes(journal.Unit(0, 0, True, packets.OPUS))
    disk.apply([Begin(head, b""), Append(head, unit, 0), Close(head, 10**18, 960, 1, 0, (), "cut")])
    disk.gap(Gap(1, 2, "loss"))
    disk.record("speech", participant="p01", from_ms=1, to_ms=2, level=0.5)
    disk.end(True)
    return root, disk.directory, (disk.directory / manifest.NAME).read_bytes()


def seeds() -> list[bytes]:
    *_, whole = _recording()
    begin, *others = whole.splitlines(keepends=True)
    return [whole, *(begin + line * 2 for line in others)]


def run(data: bytes) -> bool:
    chain, repaired = manifest.Chain(), b""
    for line in data.split(b"\n"):
        with suppress(ValueError, TypeError, RecursionError):
            chained, chain = chain.line(json.loads(line))
            repaired += chained
    return _read(data) | _read(repaired)


def _read(data: bytes) -> bool:
    _, directory, _ = _recording()
    (directory / manifest.NAME).unlink()  # ext4 flushes a file that is overwritten
    (directory / manifest.NAME).write_bytes(data)
    verified = verifier.read_manifest(data.split(b"\n")[:-1])
    verifier.read_supplement(data)
    fault = verify(directory)
    try:
        playback.timeline(directory)
    except BadManifest:
        assert fault is not None, "the fixity check passes a manifest that cannot be played"
        return False
    assert isinstance(verified, verifier.Manifest)
    return fault is None
