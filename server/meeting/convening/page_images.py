"""Renders an uploaded attachment to page images in a subprocess.

A crash of the subprocess does not affect the server.
"""

import json

from server.base.errors import BadInput, TooLarge
from server.documents.papers.piped import run_piped
from server.documents.papers.piped_child import pack, unpack
from server.meeting.convening import pictures, render_subprocess

MAX_PDF = pictures.MAX_PDF  # bytes, of all files of an attachment
RENDER_TIMEOUT = (
    600.0  # seconds of wall clock: beside a meeting the drawing is slow, and not broken
)
_LIMITS = {  # as the refusals state them; the others state the number of pages
    "too_many_photos": render_subprocess.MAX_PHOTOS,
    "picture_too_large": pictures.MAX_PIXELS // 10**6,
}


async def render_attachment(files: list[bytes]) -> tuple[bytes, list[bytes]]:
    """The attachment as a PDF, and each page as WebP of at most 60 KB.

    `files` are one PDF, which stays as it came, or photographs. Raises BadInput with the reason
    when that cannot be made of them, TooLarge by their size, Unavailable when the drawing process
    cannot be started or gets no turn on a busy machine.
    """
    if sum(map(len, files)) > MAX_PDF:
        raise TooLarge(limit=f"{MAX_PDF // 1024 // 1024} MB")
    answer = await run_piped(render_subprocess.__name__, pack(files), RENDER_TIMEOUT)
    head, _, rest = answer.partition(b"\n")
    try:
        verdict = json.loads(head)
    except ValueError:
        raise BadInput("pdf_broken") from None
    if "error" in verdict:
        code = verdict["error"]
        raise BadInput(code, most=_LIMITS.get(code, pictures.MAX_PAGES))
    made, *pages = unpack(rest) or [b""]
    if len(pages) != verdict["pages"]:
        raise BadInput("pdf_broken")
    return made or files[0], pages
