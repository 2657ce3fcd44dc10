"""Background extraction of attachments' text, including OCR of scans."""

from typing import Any

import pytest

from server.base.confined.runner import MachineFault
from server.base.errors import NotFound
from server.documents.papers.jobs import PaperTextJob
from server.documents.papers.stored_text import keep_text
from server.documents.papers.text import PaperText, TextBlock, TextRun, TextSource
from server.store.attachment_blobs import text_blob
from server.store.meeting import convening
from tests.server.documents.papers.report import report_pdf, scanned
from tests.support.convening import SESSION, Cell

PAPER = f"{SESSION}/documents/{{document_id}}"


async def attached(cell: Cell, pdf: bytes) -> dict[str, str]:
    session = await cell.draft()
    await cell.upload(session.id, pdf)
    (row,) = await cell.desk.services.database.read(convening.documents, session.id, None)
    return {"session_id": session.id, "document_id": row.id}


async def text_of(cell: Cell, ids: dict[str, str]) -> Any:
    return await cell.desk("GET", f"{PAPER}/text", **ids)


async def test_job_extracts_missing_attachment_text_only_while_no_session_runs(cell: Cell):
    ids, services = await attached(cell, report_pdf()), cell.desk.services
    blob, job = text_blob(ids["document_id"]), PaperTextJob(services)
    await services.blobs.delete(blob)
    change = convening.change_session
    await services.database.write(change, ids["session_id"], {"stage": "items"})
    assert await job.run() is None
    await services.database.write(change, ids["session_id"], {"stage": "closed"})
    assert await job.run() is not None
    assert "BÁO CÁO THÁNG 11".encode() in await services.blobs.get(blob)
    assert await job.run() is None
    await services.blobs.put(blob, b"rot")
    assert (await text_of(cell, ids)).blocks[5].text == "BÁO CÁO THÁNG 11"


async def stored_earlier(cell: Cell, pdf: bytes, source: TextSource) -> dict[str, str]:
    ids = await attached(cell, pdf)
    block = TextBlock(kind="paragraph", runs=[TextRun(text="Ký bởi")])
    data = PaperText(source=source, blocks=[block]).model_dump_json(exclude_defaults=True)
    await cell.desk.services.blobs.put(f"document/{ids['document_id']}/text.json", data.encode())
    return ids


@pytest.mark.parametrize("source", ["pdf", "document"])
async def test_earlier_text_opens_and_is_read_again_only_from_a_pdf(cell: Cell, source: TextSource):
    ids, job = await stored_earlier(cell, report_pdf(), source), PaperTextJob(cell.desk.services)
    assert (await text_of(cell, ids)).blocks[0].text == "Ký bởi"
    assert await job.run() is not None
    assert await job.run() is None
    lines = [block.text for block in (await text_of(cell, ids)).blocks]
    assert "BÁO CÁO THÁNG 11" in lines if source == "pdf" else lines == ["Ký bởi"]


async def test_earlier_ocr_text_stays_while_the_scan_cannot_be_read_again(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    ids = await stored_earlier(cell, scanned(report_pdf(), 0), "ocr")
    for module in ("jobs", "stored_text"):
        monkeypatch.setattr(f"server.documents.papers.{module}.find_tesseract", lambda: None)
    job = PaperTextJob(cell.desk.services)
    assert await job.run() is not None
    assert await job.run() is None
    assert (await text_of(cell, ids)).blocks[0].text == "Ký bởi"


async def test_scan_stays_pending_while_tesseract_cannot_start(cell: Cell, monkeypatch, tmp_path):
    for module in ("jobs", "stored_text", "ocr"):
        name = f"server.documents.papers.{module}.find_tesseract"
        monkeypatch.setattr(name, lambda: (tmp_path / "tesseract", tmp_path))
    ids = await attached(cell, scanned(report_pdf(), 0))
    with pytest.raises(MachineFault):
        await PaperTextJob(cell.desk.services).run()
    assert (await text_of(cell, ids)).pending


async def test_text_extracted_after_attachment_withdrawal_is_discarded(cell: Cell) -> None:
    services = cell.desk.services
    with pytest.raises(NotFound):
        await keep_text(services, "gone", PaperText(source="ocr"))
    assert await services.blobs.list_folder("document/gone") == []


@pytest.mark.needs("tesseract")
@pytest.mark.parametrize("turn", [0, 90], ids=["upright", "sideways"])
async def test_scanned_attachment_gets_ocr_text_in_background(cell: Cell, turn: int) -> None:
    ids = await attached(cell, scanned(report_pdf(), turn))
    before = await text_of(cell, ids)
    assert (before.pending, before.blocks) == (True, [])
    job = PaperTextJob(cell.desk.services)
    while await job.run():
        pass
    text = await text_of(cell, ids)
    assert (text.source, text.pending, text.unread) == ("ocr", False, [])
    (water,) = (block for block in text.blocks if "400 m" in block.text)
    assert (water.label, water.text[-8:]) == ("1.", "từ suối.")
