"""What decoders need, in `chibo setup` and `chibo check`."""

from collections.abc import Iterator
from typing import get_args

from server.base.confined.runner import isolation_fault
from server.documents.papers.libreoffice import find_program
from server.documents.papers.ocr import find_tesseract
from server.documents.papers.office_formats import Kind
from server.ops.setup.finding import CheckResult, good, note


def check_papers() -> Iterator[CheckResult]:
    """Checks for LibreOffice, Tesseract and the sandbox. Only warns, as basic formats work."""
    programs = [find_program(kind) for kind in get_args(Kind)]
    tesseract = find_tesseract()
    if not all(programs):
        yield note("no_libreoffice")
    if tesseract is None:
        yield note("no_tesseract")
    if reason := isolation_fault():
        yield note("no_isolation", reason=reason)
    elif all(programs) and tesseract:
        yield good("papers")
