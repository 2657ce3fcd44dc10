"""Attachments that were stored unchecked lose their unseen content, and keep their bytes."""

import hashlib
import io
from functools import cache
from typing import Any

import numpy as np
import pypdfium2
import pytest
from PIL import Image
from sqlalchemy import select, update

from server.base.errors import NotFound
from server.documents.papers import stored_pdf
from server.documents.papers.extraction import read_pdf
from server.documents.papers.jobs import PaperTextJob
from server.documents.papers.page_images import render_attachment
from server.documents.papers.render_subprocess import PageCompressor, open_pdf, render_pages
from server.documents.papers.text import PaperText, TextBlock, TextRun
from server.documents.papers.text_blobs import index_text
from server.meeting.convening.attachments import delete_blobs
from server.store.meeting import convening
from server.store.tables.meeting import document
from server.store.tables.papers import paper_passage
from tests.server.documents.papers.unseen_samples import NAME, OPENING, SENTENCE, line, pdf
from tests.support.convening import SESSION, Cell, small_pdf

PAPER = f"{SESSION}/documents/{{document_id}}"
DARK_ON_BLACK = pdf(f"{OPENING} 60 690 300 30 re f {line(NAME, state='0.2 g')}")
OFFICE_TEXT = PaperText(
    source="document",
    blocks=[
        TextBlock(kind="heading", runs=[TextRun(text="Bao cao thang muoi")]),
        TextBlock(kind="paragraph", runs=[TextRun(text=NAME)]),
    ],
)


@cache
def old_page() -> bytes:
    (page,) = render_pages(open_pdf(DARK_ON_BLACK))
    return PageCompressor().compress(page)


async def stored_unchecked(
    cell: Cell, data: bytes, text: PaperText, text_name: str = "checked-text.json"
) -> dict[str, str]:
    """Leaves an attachment's blobs and passages as an earlier release did."""
    services = cell.desk.services
    session = await cell.draft()
    await cell.upload(session.id, small_pdf(1))
    (row,) = await services.database.read(convening.documents, session.id, None)
    change = update(document).values(sha256=hashlib.sha256(data).hexdigest())
    await services.database.write(lambda conn: conn.execute(change))
    await services.blobs.clear(f"document/{row.id}")
    blobs = {"file.pdf": data, "1.webp": old_page(), text_name: text.model_dump_json().encode()}
    for name, content in blobs.items():
        await services.blobs.put(f"document/{row.id}/{name}", content)
    await index_text(services, row.id, text)
    return {"session_id": session.id, "document_id": row.id}


async def finish_job(cell: Cell) -> None:
    job = PaperTextJob(cell.desk.services)
    while await job.run():
        pass


async def download(cell: Cell, ids: dict[str, str]) -> bytes:
    file = await cell.desk("GET", f"{PAPER}/file", **ids)
    return b"".join([bytes(chunk) async for chunk in file.body_iterator])


def words_in(data: bytes) -> str:
    return str(pypdfium2.PdfDocument(data)[0].get_textpage().get_text_range())


async def searchable(cell: Cell) -> str:
    query = select(paper_passage.c.text)
    return " ".join(await cell.desk.services.database.read(lambda conn: conn.scalars(query).all()))


@pytest.mark.parametrize("text_name", ["checked-text.json", "text.json"])
@pytest.mark.parametrize("from_office", [False, True])
async def test_job_removes_unseen_words(cell: Cell, from_office: bool, text_name: str) -> None:
    blobs = cell.desk.services.blobs
    old_text = OFFICE_TEXT if from_office else await read_pdf(pdf(OPENING + line(NAME)))
    ids = await stored_unchecked(cell, DARK_ON_BLACK, old_text, text_name)
    folder = f"document/{ids['document_id']}"

    async def brightest_in_box() -> int:
        page = Image.open(io.BytesIO(await blobs.get(f"{folder}/1.webp"))).convert("L")
        return int(np.max(page.crop((90, 168, 200, 192))))

    assert (NAME in await searchable(cell), await brightest_in_box() > 35) == (True, True)
    await finish_job(cell)
    assert await brightest_in_box() < 25
    text = await cell.desk("GET", f"{PAPER}/text", **ids)
    assert text.source == old_text.source
    for words in (await searchable(cell), repr(text), words_in(await download(cell, ids))):
        assert ("Bao cao thang muoi" in words, NAME in words) == (True, False)
    assert await blobs.get(f"{folder}/file.pdf") == DARK_ON_BLACK


async def test_download_before_the_job_is_checked(cell: Cell) -> None:
    ids = await stored_unchecked(cell, DARK_ON_BLACK, OFFICE_TEXT)
    assert words_in(await download(cell, ids)).split() == ["Bao", "cao", "thang", "muoi", "[…]"]


@pytest.mark.usefixtures("database_url")
async def test_file_that_hides_nothing_is_checked_once_and_stays(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    ids = await stored_unchecked(cell, data := pdf(OPENING + SENTENCE), OFFICE_TEXT)
    await finish_job(cell)
    monkeypatch.delattr(stored_pdf, "visible_part")
    await finish_job(cell)
    assert await download(cell, ids) == data
    assert await cell.desk("GET", f"{PAPER}/text", **ids) == OFFICE_TEXT


async def test_file_that_cannot_be_checked_is_replaced_by_its_page_images(cell: Cell) -> None:
    ids = await stored_unchecked(cell, f"%PDF-1.7 {NAME}".encode(), OFFICE_TEXT)
    copy = await download(cell, ids)
    assert (words_in(copy), NAME in await searchable(cell)) == ("", False)
    assert pypdfium2.PdfDocument(copy)[0].get_size() == pytest.approx((595, 842), rel=0.01)


@pytest.mark.parametrize("count", [1, 2, 9])
async def test_tall_page_stays_whole_in_the_logged_number_of_images(cell: Cell, count: int) -> None:
    tall = pypdfium2.PdfDocument(
        pdf(f"{OPENING} {line(NAME, state='1 g')} 1 0 0 rg 0 -2400 595 99 re f")
    )
    tall[0].set_mediabox(0, -2400, 595, 842)
    tall.save(data := io.BytesIO())
    ids = await stored_unchecked(cell, data.getvalue(), OFFICE_TEXT)
    services = cell.desk.services
    await services.database.write(lambda conn: conn.execute(update(document).values(pages=count)))
    await finish_job(cell)
    red_feet = 0
    for number in range(1, count + 1):
        stored = await services.blobs.get(f"document/{ids['document_id']}/{number}.webp")
        page = Image.open(io.BytesIO(stored)).convert("RGB")
        red, green, _ = page.getpixel((page.width // 2, page.height - 9))
        red_feet += red > 200 > green
    assert red_feet == 1


async def test_damaged_file_is_not_judged(cell: Cell) -> None:
    ids = await stored_unchecked(cell, DARK_ON_BLACK, OFFICE_TEXT)
    await cell.desk.services.blobs.put(f"document/{ids['document_id']}/file.pdf", b"rot")
    with pytest.raises(NotFound):
        await download(cell, ids)
    assert await cell.desk("GET", f"{PAPER}/text", **ids) == OFFICE_TEXT


async def test_withdrawal_during_the_check_leaves_nothing(
    cell: Cell, monkeypatch: pytest.MonkeyPatch
) -> None:
    services = cell.desk.services
    paper_id = (await stored_unchecked(cell, DARK_ON_BLACK, OFFICE_TEXT))["document_id"]

    async def withdraw_and_render(files: list[bytes]) -> Any:
        await services.database.write(convening.delete_document, paper_id)
        await delete_blobs(services, paper_id)
        return await render_attachment(files)

    monkeypatch.setattr(stored_pdf, "render_attachment", withdraw_and_render)
    await finish_job(cell)
    assert await services.blobs.list_folder(f"document/{paper_id}") == []
    assert await searchable(cell) == ""
