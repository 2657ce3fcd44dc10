"""The sealed package: same log, same hash; any change shows, by name."""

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
from tests.support.meeting import Meeting, at_vote
from voting.signing import PrivateKey

KEY = PrivateKey.generate()


@pytest.fixture(scope="module")
def closed() -> Meeting:
    return at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()


def test_sealing_again_gives_the_same_report(closed: Meeting):
    one, two = (
        build_signed_report("s1", closed.entries, KEY),
        build_signed_report("s1", closed.entries, KEY),
    )
    assert one.sha256 == two.sha256
    assert one.files == two.files


def test_what_comes_after_the_end_does_not_change_the_report(closed: Meeting):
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


def test_a_package_comes_back_as_it_was_packed(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    back = unpack_report(pack_report(package, KEY.public.spki))
    assert back == package
    verify_report_package(back, [KEY.public])


def test_the_manifest_names_head_counts_and_every_file(closed: Meeting):
    manifest = build_signed_report("s1", closed.entries, KEY).manifest
    assert manifest["head"] == {"seq": closed.state.seq, "hash": closed.state.head}
    assert manifest["counts"]["attended"] == 6
    assert {file["name"] for file in manifest["files"]} == {
        "log.jsonl",
        "minutes-read.txt",
        *(f"{kind}.{form}" for kind in ("minutes", "report") for form in ("json", "html", "pdf")),
    }
    assert all(file["pages"] for file in manifest["files"] if file["name"].endswith(".pdf"))


def test_the_text_as_it_was_read_out_is_in_the_package(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    assert package.files["minutes-read.txt"].decode() == closed.state.minutes_text


def test_one_changed_byte_is_found_and_named(closed: Meeting):
    package = build_signed_report("s1", closed.entries, KEY)
    for name, data in package.files.items():
        spoiled = replace(package, files={**package.files, name: data[:-1] + b"\x00"})
        with pytest.raises(PackageUnusable, match=f"file:{name}"):
            verify_report_package(spoiled, [KEY.public])
    renamed = json.loads(json.dumps(package.manifest)) | {"title": "Khác"}
    with pytest.raises(PackageUnusable, match="seal"):
        verify_report_package(replace(package, manifest=renamed), [KEY.public])
    with pytest.raises(PackageUnusable, match="seal"):
        verify_report_package(package, [PrivateKey.generate().public])


@pytest.mark.parametrize("data", [b"", b"PK\x03\x04", b"\x00" * 100])
def test_what_is_no_package_is_refused(data: bytes):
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
    [("manifest.json", 2), ("report.json", 9), ("minutes.pdf", 9), ("log.jsonl", 49)],
)
def test_no_file_of_a_package_unpacks_to_more_than_its_kind_needs(name: str, size: int):
    """A kilobyte of it would be a megabyte here."""
    bomb = zipped(("signature.json", b"{}"), (name, bytes(size << 20)))
    assert len(bomb) < 100_000
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(bomb)


def test_all_files_together_are_bounded_too():
    files = [(f"{kind}.{form}", bytes(7 << 20)) for kind in KINDS for form in FORMS]
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(zipped(*files, ("log.jsonl", bytes(40 << 20))))


def test_a_list_of_very_many_files_is_refused_before_it_is_read():
    """It takes forty bytes a file in the package, and fifteen times that in memory."""
    listed = zipped(*((f"{n}", b"") for n in range(2000)))
    tracemalloc.start()
    try:
        with pytest.raises(PackageUnusable, match="too_large"):
            unpack_report(listed)
        assert tracemalloc.get_traced_memory()[1] < 200_000
    finally:
        tracemalloc.stop()


def test_a_list_of_files_is_not_looked_for_elsewhere_than_at_the_end(closed: Meeting):
    """A comment, and ZIP64's own records, could hide a longer list than the one that is checked."""
    whole = pack_report(build_signed_report("s1", closed.entries, KEY), KEY.public.spki)
    with pytest.raises(PackageUnusable, match="not_zip"):
        unpack_report(zipped(("manifest.json", b"{}"), comment=b"x" * 30))
    end = whole[-22:]
    longer = b"PK\6\7" + bytes(16)
    with pytest.raises(PackageUnusable, match="too_large"):
        unpack_report(whole[:-22] + longer + end)
