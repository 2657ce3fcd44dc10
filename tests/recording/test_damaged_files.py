"""Tests damage that no checksum covers: journal headers, record kinds, last manifest line."""

from pathlib import Path

import pytest
from pyrage import x25519

from recording import journal, manifest
from recording.disk import SessionDisk, encrypt_failed_journals
from recording.encryption import decrypt
from recording.errors import BadManifest
from recording.playback import timeline
from recording.verify import verify

HEAD = journal.head_bytes(journal.SegmentHead("TR_1", 0, "audio", "p01", "microphone", 0, 0))
UNIT = journal.unit_bytes(journal.Unit(0, 10**18, True, b"\x78sound"))


def resumed_with(root: Path, left_open: bytes, recipient: str = "") -> Path:
    disk = SessionDisk(root, "s1", "room", recipient)
    disk.open()
    (disk.directory / "open/TR_1-00000.journal").write_bytes(left_open)
    disk.open()
    disk.leave()
    return disk.directory


def with_damaged_last_line(root: Path, old: bytes, new: bytes) -> Path:
    path = resumed_with(root, HEAD + UNIT) / manifest.NAME
    begin, segment, _ = path.read_bytes().splitlines(keepends=True)
    path.write_bytes(begin + segment.replace(old, new))
    return path.parent


@pytest.mark.parametrize(
    "damage", [(b"{", b"["), (b"track", b"trick"), (b"audio", b"audi0"), (b": 0", b": []")]
)
def test_journal_with_damaged_header_is_set_aside_on_resume(tmp_path, damage):
    damaged = HEAD.replace(*damage) + UNIT
    directory = resumed_with(tmp_path, damaged)
    assert (directory / "open/TR_1-00000.bad").read_bytes() == damaged
    assert [(gap.track, gap.reason) for gap in timeline(directory).gaps] == [("TR_1", "unplayable")]


def test_failed_journals_are_encrypted_to_the_session_key_also_those_of_release_6(tmp_path):
    key, damaged = x25519.Identity.generate(), HEAD.replace(b"{", b"[") + UNIT
    directory = resumed_with(tmp_path, damaged, str(key.to_public()))
    assert [path.name for path in directory.glob("open/*")] == ["TR_1-00000.bad.age"]
    (directory / "open/TR_2-00000.bad").write_bytes(damaged)
    encrypt_failed_journals(directory)
    journals = [decrypt(path.read_bytes(), str(key)) for path in directory.glob("open/*")]
    assert journals == [damaged, damaged]


@pytest.mark.parametrize("record", [UNIT, journal.clock_bytes(0, 0)], ids=["unit", "clock"])
def test_resume_keeps_audio_before_journal_record_with_corrupted_type(tmp_path, record):
    swapped = record[:8] + bytes([journal.UNIT + journal.CLOCK - record[8]]) + record[9:]
    (track,) = timeline(resumed_with(tmp_path, HEAD + UNIT + swapped)).tracks
    assert [segment.duration_ms for segment in track.segments] == [20]


@pytest.mark.parametrize(
    "damage",
    [
        (b"participant", b"participan"),
        (b'"segment"', b'"segmenu"'),
        (b'"file"', b'"fild"'),
        (b'"duration_ms":20', b'"duration_ms":""'),
        (b"{", b"[" * 100_000),
    ],
)
def test_malformed_last_manifest_line_is_reported_by_number(tmp_path, damage):
    directory = with_damaged_last_line(tmp_path, *damage)
    assert "line 2" in verify(directory)
    with pytest.raises(BadManifest, match="line 2"):
        timeline(directory)


@pytest.mark.parametrize("name", [b"x" * 300, rb"\u0000"], ids=["long", "null"])
def test_segment_with_invalid_file_name_is_reported_missing(tmp_path, name):
    assert "is missing" in verify(with_damaged_last_line(tmp_path, b"TR_1-", name))
