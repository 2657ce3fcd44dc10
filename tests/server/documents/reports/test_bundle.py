"""The signed report package: deterministic hash, tamper detection and size limits."""

import io
import json
import tracemalloc
import zipfile
from dataclasses import replace

import pytest

from server.documents.reports.bundle import (
    FORMS,
    KINDS,
    PackageUnusable,
    build_signed_report,
    pack_report,
    unpack_report,
    verify_report_package,
)
from tests.server.archive.forger import flipped
from tests.support.meeting import Meeting, at_vote
from voting.signing import PrivateKey

KEY = PrivateKey.generate()


@pytest.fixture(scope="module")
def closed() -> Meeting:
    return at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()


def test_report_package_is_deterministic(closed: Meeting):
    first, second = (
        build_signed_report("s1", closed.entries, KEY),
        build_signed_report("s1", closed.entries, KEY),
    )
    assert first.sha256 == second.sha256
    assert first.files == second.files


def test_log_entries_after_close_do_not_change_report(closed: Meeting):
    before = build_signed_report("s1", closed.entries, KEY).sha256
    later = closed.entries[-1]
    more = [
        *closed.entries,
        replace(
            later,
            seq=later.seq + 1,
            type="left",
            body='{"command":null,"data":{"person":"p05","reason":""}}',
        ),
    ]
    assert build_signed_report("s1", more, KEY).sha256 == before


def test_report_package_survives_pack_and_unpack(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    back = unpack_report(pack_report(package, KEY.public.spki))
    assert back == package
    verify_report_package(back, [KEY.public])


def test_report_manifest_lists_log_head_counts_and_files(closed: Meeting):
    manifest = build_signed_report("s1", closed.entries, KEY).manifest
    assert manifest["head"] == {"seq": closed.state.seq, "hash": closed.state.head}
    assert manifest["counts"]["attended"] == 6
    assert {file["name"] for file in manifest["files"]} == {
        "log.jsonl",
        "minutes-read.txt",
        *(f"{kind}.{form}" for kind in ("minutes", "report") for form in ("json", "html", "pdf")),
    }
    assert all(file["pages"] for file in manifest["files"] if file["name"].endswith(".pdf"))


def test_report_package_includes_minutes_as_read_aloud(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    assert package.files["minutes-read.txt"].decode() == closed.state.minutes_text


def test_tampered_report_file_is_detected_and_named(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    for name, data in package.files.items():
        spoiled = replace(package, files={**package.files, name: flipped(data)})
        with pytest.raises(PackageUnusable, match=f"file:{name}"):
            verify_report_package(spoiled, [KEY.public])
    renamed = json.loads(json.dumps(package.manifest)) | {"title": "Khác"}
    with pytest.raises(PackageUnusable, match="seal"):
        verify_report_package(replace(package, manifest=renamed), [KEY.public])
    with pytest.raises(PackageUnusable, match="seal"):
        verify_report_package(package, [PrivateKey.generate().public])


@pytest.mark.parametrize("data", [b"", b"PK\x03\x04", b"\x00" * 100])
def test_non_zip_report_package_is_refused(data: bytes):
    with pytest.raises(PackageUnusable, match="not_zip"):
        unpack_report(data)


def zipped(*files: tuple[str, bytes], comment: bytes = b"") -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.comment = comment
        for name, data in files:
            archive.writestr(name, data)
    return out.getvalue()


@pytest.mark.parametrize(
    ("name", "size"),
    [("manifest.json", 2), ("report.json", 25), ("minutes.pdf", 25), ("log.jsonl", 49)],
)
def test_unpacking_report_refuses_zip_bomb_file_as_too_large(name: str, size: int):
    bomb = zipped(("signature.json", b"{}"), (name, bytes(size << 20)))
    assert len(bomb) < 100_000
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(bomb)


@pytest.mark.parametrize("method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA])
def test_file_larger_than_it_declares_is_refused_without_being_unpacked(method: int):
    with zipfile.ZipFile(out := io.BytesIO(), "w", method) as archive:
        archive.writestr("log.jsonl", bytes(8 << 20))
        archive.getinfo("log.jsonl").file_size = 10
    tracemalloc.start()
    try:
        with pytest.raises(PackageUnusable, match="not_zip"):
            unpack_report(out.getvalue())
        assert tracemalloc.get_traced_memory()[1] < 4 << 20
    finally:
        tracemalloc.stop()


def test_report_over_total_unpacked_size_is_refused():
    files = [(f"{kind}.{form}", bytes(10 << 20)) for kind in KINDS for form in FORMS]
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(zipped(*files, ("log.jsonl", bytes(40 << 20))))


def test_report_of_a_session_without_limits_on_its_notes_is_unpacked():
    """The megabytes are about those of 1,260 notes of 4,000 characters, which 0.6.0 accepted."""
    sizes = {"log.jsonl": 19, "minutes.json": 18, "report.json": 18, "minutes.html": 9}
    sizes |= {"minutes-read.txt": 9, "minutes.pdf": 7}
    seal = ("manifest.json", b"{}"), ("signature.json", b'{"key_id": "k", "signature": "s"}')
    files = [(name, bytes(size << 20)) for name, size in sizes.items()]
    assert unpack_report(zipped(*seal, *files)).files.keys() == sizes.keys()


def test_zip_with_too_many_entries_is_refused_before_parsing():
    """An entry takes forty bytes in the archive, but fifteen times that in memory."""
    listed = zipped(*((f"{n}", b"") for n in range(2000)))
    tracemalloc.start()
    try:
        with pytest.raises(PackageUnusable, match="too_large"):
            unpack_report(listed)
        assert tracemalloc.get_traced_memory()[1] < 200_000
    finally:
        tracemalloc.stop()


def test_report_zip_with_comment_or_zip64_is_refused(closed: Meeting):
    """Either could hide a longer directory of entries than the one that is checked."""
    whole = pack_report(build_signed_report("s1", closed.entries, KEY), KEY.public.spki)
    with pytest.raises(PackageUnusable, match="not_zip"):
        unpack_report(zipped(("manifest.json", b"{}"), comment=b"x" * 30))
    end = whole[-22:]
    longer = b"PK\6\7" + bytes(16)
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(whole[:-22] + longer + end)
