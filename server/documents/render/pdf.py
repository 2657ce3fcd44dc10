"""Renders a document as PDF/A with typst and the bundled fonts."""

import json
from dataclasses import asdict
from datetime import datetime
from pathlib import Path

from server.base.texts import say, wording_before
from server.documents.render import typesetter
from server.documents.render.glyphs import (
    FONTS,
    MARKED_LETTER,
    TEXT_FACES,
    UNKNOWN,
    mark_offsets,
    printable,
)
from server.session.minutes.document import Aside, Block, Document, Heading, Paragraph, Table
from voting.signing import canonical_bytes

HERE = Path(__file__).parent


def render_pdf(document: Document, at: datetime) -> bytes:
    """Renders a PDF dated `at`; the same document and time always give the same bytes."""
    data = printable(_data(document) | {"footer": footer_of(document)})
    return typeset((HERE / "page.typ").read_bytes(), data, at)


def footer_of(document: Document) -> str:
    """Returns the footer, with a note if any character could not be printed."""
    lacking = UNKNOWN in canonical_bytes(printable(_data(document))).decode()
    return f"{document.footer} {say('reports.unprintable')}" if lacking else document.footer


def typeset(source: bytes, data: object, at: datetime) -> bytes:
    """Compiles a Typst template to PDF/A. `data` goes in as JSON, never as markup.

    Raises RuntimeError if typst refuses the document, and MachineFault if its process fails.
    """
    # Imported late, because each signing process loads this module and does not need that one.
    from server.documents.render import typesetter_processes

    return typesetter_processes.compile_pdf(_arguments(source, data, at))


def typeset_in_this_process(source: bytes, data: object, at: datetime) -> bytes:
    """Gives the bytes of `typeset` in a confined process, which may not start another."""
    return typesetter.compile_pdf(*_arguments(source, data, at))


def _arguments(source: bytes, data: object, at: datetime) -> typesetter.Arguments:
    words = canonical_bytes(data).decode()
    inputs = {"document": words, "fitting": json.dumps(_fitting(words))}
    return source, str(HERE), str(FONTS), inputs, int(at.timestamp())


def _fitting(words: str) -> dict[str, object] | None:
    """Returns diacritic offsets for fit.typ; None for old templates, whose PDFs must not change."""
    if wording_before(2):
        return None
    return {
        letter: {face: mark_offsets(face, letter) for face in TEXT_FACES}
        for letter in MARKED_LETTER.findall(words)
    }


def page_count(data: bytes) -> int:
    import pypdfium2

    document = pypdfium2.PdfDocument(data)
    try:
        return len(document)
    finally:
        document.close()


def _data(document: Document) -> dict[str, object]:
    plain = asdict(document)
    plain["blocks"] = [_block(block) for block in document.blocks]
    plain["annex"] = [_block(block) for block in document.annex]
    # From wording 4 on, a heading or an introducing line stays on one page with what follows.
    plain["keep_with_next"] = not wording_before(4)
    plain["party"] = say("reports.party")
    return plain


def _block(block: Block) -> dict[str, object]:
    match block:
        case Paragraph():
            return {"type": "paragraph", **asdict(block)}
        case Heading():
            return {"type": "heading", **asdict(block)}
        case Table(weights, (), rows):
            cells = [
                (row[x], x, width, y == span[0], y == span[-1])
                for y, row in enumerate(rows)
                for x, width, span in block.cells(y)
            ]
            return {"type": "merged", "weights": weights, "cells": cells}
        case Table():
            return {"type": "table", **asdict(block)}
        case Aside():
            return {"type": "aside", **asdict(block)}
