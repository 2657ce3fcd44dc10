"""ZIP files of every compression method open, and none unpacks without a bound."""

import io
import tracemalloc
import zipfile
from random import Random

import pytest

from server.verify.source import Unreadable, ZipSource

MB = 1024 * 1024
pytestmark = pytest.mark.parametrize(
    "method", [zipfile.ZIP_DEFLATED, zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA]
)


def packed(content: bytes, method: int, declared: int | None = None) -> ZipSource:
    with zipfile.ZipFile(file := io.BytesIO(), "w", method) as archive:
        archive.writestr("part", content)
        archive.getinfo("part").file_size = declared or len(content)
    return ZipSource(zipfile.ZipFile(file))


def test_repacked_file_opens_whole(method: int) -> None:
    for content in (b"", b"x", Random(1).randbytes(MB + 1) + bytes(2 * MB)):
        assert packed(content, method).read("part") == content


def test_part_is_not_unpacked_beyond_its_declared_size(method: int) -> None:
    source = packed(bytes(16 * MB), method, declared=10)
    tracemalloc.start()
    try:
        with pytest.raises(zipfile.BadZipFile):
            source.read("part")
        assert tracemalloc.get_traced_memory()[1] < 14 * MB  # LZMA's dictionary takes 8
    finally:
        tracemalloc.stop()


def test_huge_declared_size_is_refused(method: int) -> None:
    with pytest.raises(Unreadable):
        packed(b"x", method, declared=1024 * MB).sha256("part")
