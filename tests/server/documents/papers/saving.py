"""Saves a sample in another Office format, with LibreOffice."""

from pathlib import Path

from server.documents.papers import libreoffice, office
from server.documents.papers.office_formats import FORMATS


async def saved_as(folder: Path, data: bytes, suffix: str, target: str) -> bytes:
    if suffix == target:
        return data
    program, source = libreoffice.find_program(), folder / f"sample.{suffix}"
    assert program is not None
    source.write_bytes(data)
    reader = FORMATS[suffix].filter if suffix in FORMATS else ""
    saved = await libreoffice.convert_file(program, source, reader, target, office.LIMITS)
    assert saved is not None
    return saved.read_bytes()
