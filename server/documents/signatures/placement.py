"""The position and appearance of each visible signature in a PDF."""

import re
from datetime import datetime

import pypdfium2

from server.base.texts import say
from server.base.times import stamp_vi
from server.documents.signatures.messages import SignatureFault, Signer

Box = tuple[float, float, float, float]  # left, bottom, right, top; points from the lower left
WIDTH = 190
HEIGHT = 46
GAP = 8
MIDDLE = 319  # between the two columns of signatures in reports/page.typ
MARGIN = 50  # points; only the footer stands lower
_MARK = f"""
#import "fit.typ": faces, fit
#set page(width: {WIDTH}pt, height: {HEIGHT}pt, margin: 1pt, fill: none)
#set text(font: faces, size: 9pt, lang: "vi", fill: rgb("123c8c"), fallback: false)
#set par(leading: 0.45em)
#rect(width: 100%, height: 100%, radius: 3pt, stroke: 0.6pt + rgb("123c8c"),
  align(center + horizon,
    json(bytes(sys.inputs.document)).map(line => fit(line, 175pt)).join(linebreak())))
"""


def signature_page(unsigned: bytes) -> int:
    """Returns the index of the page with the signatures: the last, or the one before an annex."""
    of = say("reports.record.annex.of", number="|", day="").partition("|")[0]
    annex = re.compile(rf"(\d+\s+)?{say('reports.record.annex.title')}\r?\n{re.escape(of)}")
    with pypdfium2.PdfDocument(unsigned) as document:
        pages = [page.get_textpage().get_text_bounded() for page in document]
    for n in reversed(range(len(pages) - 1)):
        if annex.match(pages[n + 1]) and say("reports.minutes.presiding") in pages[n]:
            return n
    return len(pages) - 1


def end_of_text(unsigned: bytes) -> tuple[int, float]:
    """Returns the last page's index, and the height below which it has only its footer."""
    with pypdfium2.PdfDocument(unsigned) as document:
        last = len(document) - 1
        words = document[last].get_textpage()
        bottoms = (words.get_rect(n)[1] for n in range(words.count_rects()))
        return last, min((y for y in bottoms if y > MARGIN), default=MARGIN) - GAP


def signature_box(unsigned: bytes, signer: Signer) -> Box:
    """Returns the rectangle for a visible signature, under the signer's title.

    Searching the page also works for minutes of earlier releases. Raises SignatureFault.
    """
    with pypdfium2.PdfDocument(unsigned) as document:
        words = document[signature_page(unsigned)].get_textpage()
        search = words.search(signer.line, match_case=True)
        positions = []
        while match := search.get_next():
            left, bottom, _, _ = words.get_charbox(match[0])
            right = words.get_charbox(match[0] + match[1] - 1)[2]
            if (left < MIDDLE) == signer.left:
                positions.append((bottom, (left + right) / 2))
    if not positions:
        raise SignatureFault("unreadable")
    bottom, centre = min(positions)
    return centre - WIDTH / 2, bottom - GAP - HEIGHT, centre + WIDTH / 2, bottom - GAP


def signature_appearance(name: str, at: datetime) -> bytes:
    """Renders the visible signature as a small PDF, with its font embedded as PDF/A requires."""
    from server.documents.render.glyphs import printable  # only signing needs the typesetter
    from server.documents.render.pdf import typeset_in_this_process

    lines = [say("signatures.mark"), printable(name), stamp_vi(at)]
    return typeset_in_this_process(_MARK.encode(), lines, at)
