"""The sandboxed subprocess that leaves out of a PDF what its pages do not show.

Standard input carries the PDF and, if it was converted, its text as JSON. Standard output carries
a `LeftOut` and the copy, which is empty if nothing is left out.
"""

import sys
from collections.abc import Iterator
from itertools import groupby

from server.base.confined.frames import pack, unpack
from server.documents.papers.omissions import LeftOut
from server.documents.papers.pdf.visibility import Letter
from server.documents.papers.pdf.visible_copy import inspect_pdf, visible_copy
from server.documents.papers.text import PaperText
from server.documents.papers.unseen_words import Printed, without_unseen


def main() -> None:
    pdf, text = unpack(sys.stdin.buffer.read())
    found = inspect_pdf(pdf, converted=bool(text))
    copy = visible_copy(pdf, found.pages, converted=bool(text)) if found.omitted else b""
    remaining = None
    if text and "unseen_text" in found.omitted:
        printed = list(_printed(found.letters))
        remaining = without_unseen(PaperText.model_validate_json(text), printed)
    left_out = LeftOut(omitted=sorted(found.omitted), text=remaining)
    sys.stdout.buffer.write(pack([left_out.model_dump_json().encode(), copy]))


def _printed(letters: list[Letter]) -> Iterator[Printed]:
    """Joins the letters of a text object that are alike. A space is like the letter before it."""
    last: Letter | None = None

    def kind(letter: Letter) -> tuple[bytes, bool, bool]:
        nonlocal last
        if last is None or not letter.text.isspace():
            last = letter
        return last.owner, last.is_unseen, last.is_unseen and last.is_blotted

    for (_, is_unseen, is_blotted), group in groupby(letters, kind):
        yield Printed("".join(letter.text for letter in group), is_unseen, is_blotted)
