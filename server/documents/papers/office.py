"""Converts Office files for publication, with LibreOffice in the confined runner.

Every format is first saved as flat OpenDocument. Comments and hidden content are removed from that
one form, and the PDF is made from the result. So is the text, except that of a DOCX. Words that
the pages do not show are then removed from both.
"""

import asyncio
import re
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, replace
from pathlib import Path

import structlog
from pydantic import ValidationError

from server.base.confined.runner import Job, LimitExceeded, Limits, NoIsolation, run
from server.base.errors import BadInput, Conflict, Unavailable
from server.base.scratch import scratch_folder
from server.base.sizes import MB
from server.documents.papers import libreoffice, office_subprocess
from server.documents.papers.extraction import (
    locate_blocks,
    read_docx,
    read_docx_by_colours,
    read_pdf,
)
from server.documents.papers.formatting import unread, with_doubts
from server.documents.papers.limits import MAX_PAGES
from server.documents.papers.office_formats import FORMATS, Kind, is_office, may_be_docx
from server.documents.papers.office_subprocess import FINDINGS, Findings
from server.documents.papers.omissions import Omission
from server.documents.papers.text import PaperText, TextBlock, TextRun, UnreadableText
from server.documents.papers.visible import visible_part
from server.store.blobs import translate_os_errors

LIMITS = Limits(seconds=60, memory=2048 * MB, output=500 * MB)  # of each step
CLEANING_LIMITS = replace(LIMITS, seconds=120)  # this step also reads and checks a workbook
MAX_RESULT = 50 * MB  # bytes, of each file that is read back
MAX_WAIT = 300  # seconds, for other conversions to end
_FLAT: dict[Kind, tuple[str, str]] = {  # suffix and filter
    "text": ("fodt", "OpenDocument Text Flat XML"),
    "sheets": ("fods", "OpenDocument Spreadsheet Flat XML"),
    "slides": ("fodp", "OpenDocument Presentation Flat XML"),
}
_REFUSALS = ("office_not", "office_locked", "office_too_large", "office_empty")
_one_at_a_time = asyncio.Semaphore(1)
log = structlog.get_logger()


class CannotConvert(Conflict):
    """Raised when LibreOffice is not installed or cannot be sandboxed."""


@dataclass(frozen=True, slots=True)
class Converted:
    kind: Kind
    pdf: bytes
    text: PaperText
    omitted: list[Omission]


async def convert(data: bytes, data_dir: Path, pages: int) -> Converted:
    """Converts an Office file to a cleaned PDF of at most `pages` pages. Raises Refused."""
    async with _cleaned(data, data_dir) as document:
        pdf = await document.export(libreoffice.pdf_target(document.kind, pages))
        text = document.text
        with suppress(UnreadableText):
            text = text or await _read_text(data, document)
    visible = await visible_part(pdf, text or PaperText(source="none"))
    omitted = sorted({*document.omitted, *visible.omitted})
    assert visible.text is not None
    if text is None or (document.kind == "text" and not _has_words(visible.text)):
        text = await read_pdf(visible.pdf)
    else:
        text = await locate_blocks(visible.pdf, visible.text)
    return Converted(document.kind, visible.pdf, text, omitted)


def _has_words(text: PaperText) -> bool:
    """False for a document that only holds scanned pages, which need OCR."""
    return any(re.sub(r"\[[^\[\]]*\]", "", block.text).strip() for block in text.blocks)


async def read_document(data: bytes, data_dir: Path) -> tuple[PaperText, list[Omission]]:
    """Reads what a text document shows, and what it lost. Raises Refused or UnreadableText."""
    own_text = await read_docx(data) if may_be_docx(data) else None
    try:
        async with _cleaned(data, data_dir, "text") as document:
            pdf = await document.export(libreoffice.pdf_target("text", MAX_PAGES))
            text = own_text or await _read_text(data, document)
    except CannotConvert:
        if own_text is None:
            raise
        return await read_without_pages(data)
    visible = await visible_part(pdf, text)
    return visible.text or text, sorted({*document.omitted, *visible.omitted})


async def read_without_pages(docx: bytes) -> tuple[PaperText, list[Omission]]:
    """Reads a DOCX where no page can be drawn, and so judges its words by their colours.

    Raises CannotConvert if a shape could hide words, or UnreadableText.
    """
    left_out = await read_docx_by_colours(docx)
    if left_out.text is None:
        raise CannotConvert("office_shapes")
    return left_out.text, left_out.omitted


async def _read_text(data: bytes, document: _Cleaned) -> PaperText:
    """A DOCX is read as it is: its reader leaves out what is hidden or deleted."""
    if may_be_docx(data):
        return await read_docx(data)
    text = await read_docx(await document.export("docx"), document.listing)
    if document.loses_equations:
        notice = TextBlock(kind="paragraph", runs=[TextRun(text=unread("some_equation"))])
        return text.model_copy(update={"blocks": [*text.blocks, *with_doubts([notice])]})
    return text


@dataclass(frozen=True, slots=True)
class _Cleaned:
    program: Path
    kind: Kind
    path: Path
    text: PaperText | None
    listing: str
    omitted: list[Omission]
    loses_equations: bool

    async def export(self, target: str) -> bytes:
        return await _read(await _convert(self.program, self.path, _FLAT[self.kind][1], target))


@asynccontextmanager
async def _cleaned(
    data: bytes, data_dir: Path, only: Kind | None = None
) -> AsyncIterator[_Cleaned]:
    if not is_office(data):
        raise BadInput("office_not_text" if only else "office_not")
    async with _workspace(data_dir) as folder:
        source = folder / "paper"
        await asyncio.to_thread(source.write_bytes, data)
        recognised = await _step("recognise" if libreoffice.has_math() else "no-math", source)
        if (file_format := FORMATS.get(recognised.format)) is None:
            raise BadInput("office_broken")
        if only and file_format.kind != only:
            raise BadInput("office_not_text")
        if (program := libreoffice.find_program(file_format.kind)) is None:
            raise CannotConvert("office_not_installed")
        source = source.rename(source.with_suffix(f".{recognised.format}"))
        flat = await _convert(program, source, file_format.filter, _FLAT[file_format.kind][0])
        source.unlink()
        is_excel = recognised.format in ("xls", "xlsx")
        cleaned = await _step("clean-excel" if is_excel else "clean", flat, CLEANING_LIMITS)
        omitted = sorted({*recognised.omitted, *cleaned.omitted})
        yield _Cleaned(
            program=program,
            kind=file_format.kind,
            path=flat,
            text=cleaned.text,
            listing=cleaned.listing,
            omitted=omitted,
            loses_equations=recognised.loses_equations,
        )


@asynccontextmanager
async def _workspace(data_dir: Path) -> AsyncIterator[Path]:
    """Yields a scratch folder to one conversion at a time; maps sandbox errors to refusals."""
    try:
        await asyncio.wait_for(_one_at_a_time.acquire(), MAX_WAIT)
    except TimeoutError:
        raise Unavailable("renderer_busy") from None
    try:
        with translate_os_errors(), scratch_folder(data_dir) as folder:
            yield folder.resolve()
    except NoIsolation as error:
        log.warning("no_isolation", reason=str(error))
        raise CannotConvert("office_not_isolated") from None
    except LimitExceeded as error:
        log.warning("conversion_stopped", limit=error.limit)
        raise BadInput("office_too_large") from None
    finally:
        _one_at_a_time.release()


async def _step(step: str, path: Path, limits: Limits = LIMITS) -> Findings:
    command = [office_subprocess.__name__, step, path.name]
    if (await run(Job(command, limits, folder=path.parent, isolation="required"))).status != 0:
        raise _failure(step, path.parent)
    try:
        findings = Findings.model_validate_json(await _read(path.with_name(FINDINGS)))
    except ValidationError:
        raise BadInput("office_broken") from None
    if findings.refusal:
        raise BadInput(findings.refusal if findings.refusal in _REFUSALS else "office_broken")
    return findings


async def _convert(program: Path, source: Path, reader: str, target: str) -> Path:
    output = await libreoffice.convert_file(program, source, reader, target, LIMITS)
    if output is None:
        raise _failure(reader, source.parent)
    return output


def _failure(step: str, folder: Path) -> BadInput | Unavailable:
    """Returns the error for a failed step: disk full if space is low, else damaged file."""
    log.warning("conversion_failed", step=step)
    is_full = shutil.disk_usage(folder).free < MAX_RESULT
    return Unavailable("disk_full") if is_full else BadInput("office_broken")


async def _read(path: Path) -> bytes:
    if (await asyncio.to_thread(path.stat)).st_size > MAX_RESULT:
        raise BadInput("office_too_large")
    return await asyncio.to_thread(path.read_bytes)
