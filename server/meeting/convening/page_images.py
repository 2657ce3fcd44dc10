"""Renders an uploaded attachment to page images in a subprocess.

A crash of the subprocess does not affect the server.
"""

import asyncio
import json
import sys
from pathlib import Path

import structlog

from server.base.errors import BadInput, TooLarge, Unavailable
from server.base.priority import lower_priority
from server.meeting.convening import pictures, render_subprocess

MAX_PDF = pictures.MAX_PDF  # bytes, of all files of an attachment
RENDER_TIMEOUT = (
    600.0  # seconds of wall clock: beside a meeting the drawing is slow, and not broken
)
_LIMITS = {  # as the refusals state them; the others state the number of pages
    "too_many_photos": render_subprocess.MAX_PHOTOS,
    "picture_too_large": pictures.MAX_PIXELS // 10**6,
}
# Isolated mode ignores PYTHONPATH, so the child is told where this project is.
_START = (
    f"import sys; sys.path.insert(0, {str(Path(__file__).parents[3])!r}); "
    f"from {render_subprocess.__name__} import main; main()"
)
log = structlog.get_logger()


async def render_attachment(files: list[bytes]) -> tuple[bytes, list[bytes]]:
    """The attachment as a PDF, and each page as WebP of at most 60 KB.

    `files` are one PDF, which stays as it came, or photographs. Raises BadInput with the reason
    when that cannot be made of them, TooLarge by their size, Unavailable when the drawing process
    cannot be started or gets no turn on a busy machine.
    """
    if sum(map(len, files)) > MAX_PDF:
        raise TooLarge(limit=f"{MAX_PDF // 1024 // 1024} MB")
    answer = await _run(render_subprocess.pack(files))
    head, _, rest = answer.partition(b"\n")
    try:
        verdict = json.loads(head)
    except ValueError:
        raise BadInput("pdf_broken") from None
    if "error" in verdict:
        code = verdict["error"]
        raise BadInput(code, most=_LIMITS.get(code, pictures.MAX_PAGES))
    made, *pages = render_subprocess.unpack(rest) or [b""]
    if len(pages) != verdict["pages"]:
        raise BadInput("pdf_broken")
    return made or files[0], pages


async def _run(data: bytes) -> bytes:
    """The child's output; empty when it crashed or used up the time or memory it may have."""
    try:
        child = await asyncio.create_subprocess_exec(
            sys.executable,
            "-I",
            "-c",
            _START,
            stdin=asyncio.subprocess.PIPE,
            stdout=asyncio.subprocess.PIPE,
            stderr=asyncio.subprocess.DEVNULL,
            env={"LANG": "C.UTF-8"},  # none of our secrets
            preexec_fn=lower_priority,
        )
    except OSError as error:
        log.error("renderer_not_started", exc_info=error)
        raise Unavailable("renderer_away") from None
    try:
        answer, _ = await asyncio.wait_for(child.communicate(data), RENDER_TIMEOUT)
    except TimeoutError:
        log.warning("renderer_too_slow", size=len(data))
        raise Unavailable("renderer_busy") from None
    finally:
        if child.returncode is None:
            child.kill()
            await child.wait()
    if child.returncode != 0:
        log.warning("renderer_failed", status=child.returncode, size=len(data))
        return b""
    return answer
