"""Renders an uploaded attachment to page images in a sandboxed subprocess."""

from server.base.confined.frames import pack, unpack
from server.base.confined.runner import Job, Limits, decode
from server.base.errors import BadInput, TooLarge
from server.base.sizes import MB
from server.documents.papers.limits import MAX_PAGES, MAX_PDF, MAX_PHOTOS, MAX_PIXELS

RENDERER = "server.documents.papers.render_subprocess"
LIMITS = Limits(seconds=240, waiting=600)  # 200 scanned pages take about 70 s
_REFUSALS = (
    *("paper_office", "papers_mixed", "pdf_locked", "pdf_not", "pdf_too_long", "too_many_photos"),
    *("picture_broken", "picture_too_large", "pictures_too_long"),
)
_MOST = {  # as the refusals state them; the others state the number of pages
    "too_many_photos": MAX_PHOTOS,
    "picture_too_large": MAX_PIXELS // 10**6,
}


async def render_attachment(files: list[bytes], count: int = 0) -> tuple[bytes, list[bytes]]:
    """Returns the upload as a PDF, and each page as WebP of at most 60 KB.

    `files` is one PDF, kept unchanged, or photographs. With `count`, tall pages are drawn smaller
    or blank images follow, so that there are that many. Raises BadInput if the files are unusable,
    TooLarge, or Unavailable if the renderer cannot start or the machine is busy.
    """
    if sum(map(len, files)) > MAX_PDF:
        raise TooLarge(limit=f"{MAX_PDF // MB} MB")
    answer = await decode(Job([RENDERER, str(count)], LIMITS, pack(files)))
    first, *pages = unpack(answer) or [b""]
    if not 0 < len(pages) <= MAX_PAGES:
        code = next((code for code in _REFUSALS if code.encode() == first), "pdf_broken")
        raise BadInput(code, most=_MOST.get(code, MAX_PAGES))
    return first or files[0], pages


async def join_pages(pages: list[bytes]) -> bytes:
    """Returns a PDF of page images. Raises Unavailable."""
    return await decode(Job(["server.documents.papers.joining_subprocess"], LIMITS, pack(pages)))
