"""An invented report of two pages as a PDF, and as a scan."""

import io
from functools import cache
from pathlib import Path

import pypdfium2
import typst


@cache
def report_pdf() -> bytes:
    pdf: bytes = typst.compile(Path(__file__).with_suffix(".typ").read_bytes())
    return pdf


def scanned(pdf: bytes, turn: int = 0) -> bytes:
    """Simulates a scan: returns a PDF of the first page as a slightly skewed 200 dpi image."""
    page = pypdfium2.PdfDocument(pdf)[0].render(scale=200 / 72, grayscale=True).to_pil()
    out = io.BytesIO()
    askew = page.rotate(0.4, resample=3, fillcolor=255)
    askew.rotate(turn, expand=True).save(out, "PDF", resolution=200)
    return out.getvalue()
