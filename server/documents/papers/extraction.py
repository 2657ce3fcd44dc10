"""Reads the text or draws one page of an untrusted file, in a subprocess.

Each function raises Unavailable when the machine is too busy.
"""

import asyncio
import json
from collections.abc import Mapping
from weakref import WeakKeyDictionary

from server.base.threads import in_thread_pool
from server.documents.papers import extraction_subprocess
from server.documents.papers.piped import run_piped
from server.documents.papers.piped_child import pack
from server.documents.papers.text import PaperText, UnreadableText

TIMEOUT = 300.0  # seconds of wall clock
SCREEN_PIXELS = 1_700_000
OCR_PIXELS = 8_700_000  # A4 at 300 dpi
_turns: WeakKeyDictionary[asyncio.AbstractEventLoop, asyncio.Lock] = WeakKeyDictionary()


async def read_docx(data: bytes) -> PaperText:
    """Raises UnreadableText."""
    if not (answer := await _ask({}, b"", data)):
        raise UnreadableText
    return await in_thread_pool(PaperText.model_validate_json, answer)


async def read_pdf(
    pdf: bytes, docx: bytes | None = None, recognised: Mapping[int, str] | None = None
) -> PaperText:
    """Without blocks if the file's text cannot be read; its pictures still serve."""
    if not (answer := await _ask({"recognised": recognised or {}}, pdf, docx or b"")):
        return PaperText(source="none")
    return await in_thread_pool(PaperText.model_validate_json, answer)


async def locate_blocks(pdf: bytes, text: PaperText) -> PaperText:
    """The same text, whose blocks name their pages of the PDF if those can be read."""
    if not (answer := await _ask({"text": await in_thread_pool(text.model_dump_json)}, pdf)):
        return text
    return await in_thread_pool(PaperText.model_validate_json, answer)


async def page_for_screen(pdf: bytes, page: int) -> bytes:
    """As WebP; empty if it cannot be drawn."""
    return await _ask({"page": page, "pixels": SCREEN_PIXELS, "mode": "RGB", "format": "WEBP"}, pdf)


async def page_for_ocr(pdf: bytes, page: int, turn: int) -> bytes:
    """As PGM, turned clockwise by `turn` degrees; empty if it cannot be drawn."""
    request = {"page": page, "pixels": OCR_PIXELS, "mode": "L", "format": "PPM", "turn": turn}
    return await _ask(request, pdf)


async def _ask(request: Mapping[str, object], pdf: bytes, docx: bytes = b"") -> bytes:
    """One at a time, because each takes a core."""
    async with _turns.setdefault(asyncio.get_running_loop(), asyncio.Lock()):
        data = pack([json.dumps(request).encode(), pdf, docx])
        return await run_piped(extraction_subprocess.__name__, data, TIMEOUT)
