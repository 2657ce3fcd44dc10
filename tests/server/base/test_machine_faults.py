"""No user of the sandbox blames a file for a fault of the machine."""

import asyncio

import pytest

from server.accounts.people.lists import sheets
from server.base.confined import paths, runner
from server.base.errors import Unavailable
from server.documents.papers import extraction, office
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault
from server.ops.setup.checks import FAULT, check_papers
from server.recordings import decoding
from server.recordings.presence.jobs import measure_confined

pytestmark = pytest.mark.needs("landlock")

SHEET_LIMITS = sheets.Limits(file=100, sheets=1, rows=1, memory=2**30, seconds=60)
READERS = {
    "workbook": lambda _: asyncio.to_thread(sheets.sheets_of_file, b"PK\x03\x04", SHEET_LIMITS),
    "PDF": lambda _: extraction.read_pdf(b"%PDF-"),
    "DOCX": lambda _: extraction.read_docx(b"PK"),
    "Office file": lambda folder: office.convert(b"PK\3\4", folder, 1),
    "sound": lambda _: asyncio.to_thread(decoding.samples_of_each, [b"sound"]),
    "recording's sample": measure_confined,
}


@pytest.fixture
def unreadable_code(monkeypatch):
    monkeypatch.setattr(paths, "PYTHON", set(paths.PYTHON) - set(paths.PACKAGES.values()))


@pytest.mark.parametrize("reader", READERS)
async def test_reader_is_unavailable(reader, unreadable_code, tmp_path):
    with pytest.raises(Unavailable, match="renderer_away"):
        await READERS[reader](tmp_path)


def test_signed_pdf_is_not_checked_and_the_cause_is_named(unreadable_code):
    with pytest.raises(SignatureFault, match="failed") as fault:
        isolation.read_visible_text(b"%PDF-")
    assert "lỗi của máy này" in fault.value.sentence
    assert "Error" in fault.value.sentence


def test_check_finds_unreadable_code(unreadable_code):
    assert [result.mark for result in check_papers()][-1] == FAULT


def test_self_check_finds_unreadable_time_zones(monkeypatch):
    assert runner.isolation_fault() is None
    monkeypatch.setattr(paths, "_private", set())
    paths.keep_private(*(path for path in paths.PYTHON if str(path).endswith("zoneinfo")))
    with pytest.raises(runner.MachineFault) as fault:
        runner.isolation_fault()
    assert "Ho_Chi_Minh" in fault.value.cause
