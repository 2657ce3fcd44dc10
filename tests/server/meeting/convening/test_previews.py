"""Publishing office files via a preview. Tests not marked `needs` run without LibreOffice."""

import hashlib
import io
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pypdfium2
import pytest
from PIL import Image

from server.base.errors import BadInput, Conflict, NotFound
from server.documents.papers.jobs import PaperTextJob
from server.meeting.convening.previews import LIFETIME, drop_stale_previews
from server.store.attachment_blobs import file_blob, page_blob, speech_blob
from tests.server.documents.papers import unseen_samples as unseen
from tests.server.documents.papers.office_samples import SECRET, word_file, workbook
from tests.support.convening import SESSION, STARTS, Cell
from tests.support.kernels import without_landlock

DOCUMENT = SESSION + "/documents/{document_id}"
PREVIEW = "/api/previews/{preview_id}"
MARKER = "Zq7marker"


async def confirm(cell: Cell, session_id: str, preview: Any, **fields: str) -> Any:
    return await cell.upload(session_id, None, preview=preview.id, **fields)


def traces(cell: Cell, *needles: bytes) -> list[str]:
    """Returns the names of the data files, database included, that contain any needle."""
    files = [path for path in cell.desk.services.config.data_dir.rglob("*") if path.is_file()]
    return sorted(path.name for path in files if any(raw in path.read_bytes() for raw in needles))


@pytest.mark.parametrize(
    "converted", [False, pytest.param(True, marks=pytest.mark.needs("soffice"))]
)
async def test_office_file_is_published_after_preview_and_withdrawal_erases_all_copies(
    cell: Cell, converted: bool
) -> None:
    desk, blobs = cell.desk, cell.desk.services.blobs
    await cell.authorise()
    session = await cell.draft()
    await desk("POST", SESSION + "/convene", session_id=session.id)
    data = word_file(f"Chi bộ bàn về {MARKER}.")
    preview = await cell.upload(session.id, data, to="previews", filename="Báo cáo.docx")
    assert (preview.name, preview.pages, preview.text_only) == ("Báo cáo", 1, not converted)
    assert ("comments" in preview.omitted) == converted
    text = await desk("GET", PREVIEW + "/text", preview_id=preview.id)
    page = await desk("GET", PREVIEW + "/pages/{page}", preview_id=preview.id, page="1")
    assert text.blocks[2].text == "Mỗi người góp năm nghìn đồng."
    assert (await desk("GET", SESSION, session_id=session.id)).documents == []
    assert traces(cell, SECRET.encode(), data) == []

    cell.become(1)  # the deputy leads too, and has not sent it
    with pytest.raises(NotFound):
        await desk("GET", PREVIEW + "/text", preview_id=preview.id)
    with pytest.raises(NotFound):
        await confirm(cell, session.id, preview)
    await desk("DELETE", PREVIEW, preview_id=preview.id)
    cell.become(0)
    with pytest.raises(BadInput):  # a refusal keeps the preview
        await confirm(cell, session.id, preview, item_id="unknown")
    published = await confirm(cell, session.id, preview)
    with pytest.raises(NotFound, match="preview_gone"):
        await confirm(cell, session.id, preview)

    ids = {"session_id": session.id, "document_id": published.id}
    assert published.name == "Báo cáo"
    assert await desk("GET", DOCUMENT + "/text", **ids) == text
    assert await blobs.get(page_blob(published.id, 1)) == page.body
    pdf = await blobs.get(file_blob(published.id))
    printed = pypdfium2.PdfDocument(pdf)[0].get_textpage().get_text_range()
    assert (MARKER in printed, "Tổ một" in printed, SECRET in printed) == (True, True, False)

    await blobs.put(speech_blob(published.id, "0" * 64), MARKER.encode())
    needles = (MARKER.encode(), MARKER.lower().encode(), pdf, bytes(page.body))
    assert len(traces(cell, *needles)) == 4
    await desk("POST", DOCUMENT + "/withdraw", {"reason": "Gửi nhầm tệp"}, **ids)
    assert traces(cell, *needles) == []
    assert [await blobs.list_folder(folder) for folder in ("document", "preview")] == [[], []]


async def test_pdf_with_unseen_words_is_published_only_as_its_previewed_copy(cell: Cell) -> None:
    desk, session = cell.desk, await cell.draft()
    pale_name = unseen.line(unseen.NAME, 400, "0.96 g")
    note = f"/Subtype/Text/Contents({unseen.NAME})"
    data = unseen.pdf(unseen.SENTENCE + unseen.OVER_NAME + pale_name, note)
    with pytest.raises(BadInput, match="paper_unseen"):
        await cell.upload(session.id, data)
    preview = await cell.upload(session.id, data, to="previews")
    assert preview.omitted == ["comments", "unseen_text"]
    published = await confirm(cell, session.id, preview)
    await PaperTextJob(desk.services).run()  # indexes it for the search

    ids = {"session_id": session.id, "document_id": published.id}
    text = await desk("GET", DOCUMENT + "/text", **ids)
    page = await desk("GET", DOCUMENT + "/pages/{page}", **ids, page="1")
    file = await desk("GET", DOCUMENT + "/file", **ids)
    download = b"".join([bytes(chunk) async for chunk in file.body_iterator])
    layer = pypdfium2.PdfDocument(download)[0].get_textpage().get_text_range()
    assert text.blocks[0].text == " ".join(layer.split()) == "Dong chi […] bi nhac nho"
    assert published.sha256 == hashlib.sha256(download).hexdigest()
    darkest, lightest = (
        Image.open(io.BytesIO(page.body)).convert("L").crop((0, 500, 780, 700)).getextrema()
    )
    assert darkest == lightest
    assert traces(cell, unseen.NAME.encode(), unseen.NAME.lower().encode()) == []


async def test_unconfirmed_preview_is_deleted_after_expiry(cell: Cell, pdf: Any) -> None:
    desk, session, data = cell.desk, await cell.draft(), pdf(1, words=3)
    services = replace(desk.services, clock=lambda: desk.now)
    first = await cell.upload(session.id, data, to="previews")
    second = await cell.upload(session.id, data, to="previews")
    with pytest.raises(NotFound):
        await confirm(cell, session.id, first)
    desk.now += LIFETIME - timedelta(seconds=1)
    await drop_stale_previews(services)
    assert traces(cell, data) == ["file.pdf"]
    desk.now += timedelta(seconds=1)
    with pytest.raises(NotFound, match="preview_gone"):
        await confirm(cell, session.id, second)
    await drop_stale_previews(services)
    assert await desk.services.blobs.list_folder("preview") == []


async def test_office_upload_without_preview_is_refused(cell: Cell) -> None:
    with pytest.raises(BadInput, match="paper_office"):
        await cell.upload((await cell.draft()).id, word_file())


async def test_preview_is_refused_for_state_secret_or_late_file_without_reason(cell: Cell) -> None:
    session = await cell.draft()
    with pytest.raises(Conflict, match="secret_paper"):
        await cell.upload(session.id, word_file(), to="previews", content="state_secret")
    cell.desk.now = STARTS - timedelta(hours=1)
    with pytest.raises(Conflict, match="late_reason_needed"):
        await cell.upload(session.id, word_file(), to="previews")


@pytest.mark.needs("landlock")
async def test_without_libreoffice_or_sandbox_xlsx_is_refused_and_docx_is_text_only(
    cell: Cell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    session = await cell.draft()
    monkeypatch.setenv("PATH", "")
    with pytest.raises(Conflict, match="office_not_installed"):
        await cell.upload(session.id, workbook(), to="previews")
    without_landlock(tmp_path, monkeypatch)
    with pytest.raises(Conflict, match="office_not_isolated"):
        await cell.upload(session.id, workbook(), to="previews")
    assert (await cell.upload(session.id, word_file(), to="previews")).text_only
