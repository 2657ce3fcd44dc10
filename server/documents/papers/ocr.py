"""Runs OCR on a scanned page with Tesseract's Vietnamese model, in a sandbox."""

import shutil
from pathlib import Path

from server.base.confined.runner import Job, LimitExceeded, Limits, run
from server.base.scratch import scratch_folder
from server.base.sizes import MB
from server.base.threads import in_thread_pool
from server.documents.papers.extraction import page_for_ocr
from server.documents.papers.pdf.page_words import recognised_page

LIMITS = Limits(seconds=60, memory=2048 * MB)  # a full page takes about 3 s
_DATA = ("share/tesseract-ocr/*/tessdata", "share/tesseract/tessdata", "share/tessdata")
# Sauvola's threshold copes with the shadows of a photograph. One block keeps a table's rows whole.
_OPTIONS = "-l vie --dpi 300 --psm 6 -c thresholding_method=2 -c tessedit_create_tsv=1"


def find_tesseract() -> tuple[Path, Path] | None:
    """The program and the folder of its Vietnamese data, if both are installed."""
    if not (path := shutil.which("tesseract")):
        return None
    program = Path(path).resolve()
    files = (
        file for place in _DATA for file in program.parents[1].glob(f"{place}/vie.traineddata")
    )
    return next(((program, file.parent) for file in files), None)


async def recognise(data_dir: Path, pdf: bytes, page: int) -> tuple[int, str]:
    """Returns the page's turn and Tesseract's TSV, which is empty for an unreadable page.

    Such a page is retried rotated, as it may be scanned sideways or upside down. Raises NoIsolation
    or MachineFault.
    """
    for turn in (0, 90, 270, 180):
        table = await _words(data_dir, await page_for_ocr(pdf, page, turn))
        if not table or not recognised_page(page, table).unread:
            return turn, table
    return 0, ""


async def _words(data_dir: Path, picture: bytes) -> str:
    if (tesseract := find_tesseract()) is None or not picture:
        return ""
    program, data = tesseract
    command = [str(program), "page.pgm", "words", "--tessdata-dir", str(data), *_OPTIONS.split()]
    with scratch_folder(data_dir) as folder:
        await in_thread_pool((folder / "page.pgm").write_bytes, picture)
        try:
            env = {"OMP_THREAD_LIMIT": "1"}
            await run(Job(command, LIMITS, b"", folder, [data], env=env, isolation="required"))
            return await in_thread_pool((folder / "words.tsv").read_text, "utf-8", "replace")
        except LimitExceeded, FileNotFoundError, IsADirectoryError:
            return ""
