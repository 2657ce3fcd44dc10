"""Reads a DOCX file and checks the result against the file's listing. Sandbox only."""

from server.documents.papers.office_check import LISTING, checked
from server.documents.papers.omissions import LeftOut
from server.documents.papers.text import PaperText
from server.documents.papers.word.docx import docx_parts, docx_text
from server.documents.papers.word.docx_covers import has_cover
from server.documents.papers.word.docx_listing import docx_listing


def checked_text(docx: bytes, given: str = "", *, by_colours: bool = False) -> PaperText:
    """`given` is the listing of the file which the DOCX was converted from, as JSON."""
    text = docx_text(docx, by_colours)
    listing = LISTING.validate_json(given) if given else docx_listing(docx, by_colours)
    return checked(text, listing)


def read_by_colours(docx: bytes) -> LeftOut:
    """Leaves out words in the colour of their background. Gives no text if a shape may hide any."""
    text = checked_text(docx, by_colours=True)
    if any(map(has_cover, docx_parts(docx, by_colours=False))):
        return LeftOut(omitted=[], text=None)
    return LeftOut(omitted=[] if text == checked_text(docx) else ["unseen_text"], text=text)
