"""Extracts the text or renders one page of an untrusted file, in a sandbox.

Each function raises Unavailable when the machine is too busy.
"""

import asyncio
import json
from collections.abc import Mapping
from weakref import WeakKeyDictionary

from pydantic import ValidationError

from server.base.confined.frames import pack
from server.base.confined.runner import Job, Limits, decode
from server.base.threads import in_thread_pool
from server.documents.papers.omissions import LeftOut
from server.documents.papers.text import PaperText, UnreadableText

LIMITS = Limits(seconds=60, waiting=300)  # a page of text takes about 0.18 s
SCREEN_PIXELS = 1_700_000
OCR_PIXELS = 8_700_000  # A4 at 300 dpi
_turns: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Lock] = WeakKeyDictionary()


async def read_docx(data: bytes, listing: str = "") -> PaperText:
    """Extracts and checks a DOCX file's text in the sandbox. Raises UnreadableText.

    `listing` is that of the file which the DOCX was converted from, as JSON.
    """
    if (text := await _text({"listing": listing}, b"", data)) is None:
        raise UnreadableText
    return text


async def read_docx_by_colours(data: bytes) -> LeftOut:
    """Reads a DOCX without the words in the colour of their background. Raises UnreadableText.

    The result has no text if a floating shape or picture could hide words.
    """
    answer = await _ask({"by_colours": True}, b"", data)
    try:
        return await in_thread_pool(LeftOut.model_validate_json, answer)
    except ValidationError:
        raise UnreadableText from None


async def read_pdf(
    pdf: bytes, docx: bytes | None = None, recognised: Mapping[int, tuple[int, str]] | None = None
) -> PaperText:
    """Extracts a PDF's text in the sandbox; the result is empty if it is unreadable."""
    text = await _text({"recognised": recognised or {}}, pdf, docx or b"")
    return text or PaperText(source="none")


async def locate_blocks(pdf: bytes, text: PaperText, *, original: bool = True) -> PaperText:
    """Returns the text with each block's PDF page number, or unchanged on failure.

    If the PDF shows the `original`, the text is checked against it and doubts get their boxes.
    """
    request = {"text": await in_thread_pool(text.model_dump_json), "original": original}
    return await _text(request, pdf) or text


async def page_for_screen(pdf: bytes, page: int) -> bytes:
    """Renders a PDF page as WebP; empty on failure."""
    return await _ask({"page": page, "pixels": SCREEN_PIXELS, "format": "WEBP"}, pdf)


async def page_for_ocr(pdf: bytes, page: int, turn: int) -> bytes:
    """Renders a PDF page as PGM, rotated clockwise by `turn` degrees; empty on failure."""
    request = {"page": page, "pixels": OCR_PIXELS, "format": "PPM", "turn": turn}
    return await _ask(request, pdf)


async def _text(request: Mapping[str, object], pdf: bytes, docx: bytes = b"") -> PaperText | None:
    try:
        return await in_thread_pool(PaperText.model_validate_json, await _ask(request, pdf, docx))
    except ValidationError:
        return None


async def _ask(request: Mapping[str, object], pdf: bytes, docx: bytes = b"") -> bytes:
    """Runs the extraction subprocess, one request at a time because each takes a core."""
    async with _turns.setdefault(asyncio.get_running_loop(), asyncio.Lock()):
        data = pack([json.dumps(request).encode(), pdf, docx])
        return await decode(Job(["server.documents.papers.extraction_subprocess"], LIMITS, data))
