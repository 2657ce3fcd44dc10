"""Copies a PDF without what its pages do not show. Sandbox only."""

import io
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import pypdfium2
from pypdfium2 import raw

from server.documents.papers.omissions import Omission
from server.documents.papers.pdf.cropping import has_cropped_picture
from server.documents.papers.pdf.flat_pages import append_flat_page
from server.documents.papers.pdf.pdf_pages import load_flattened
from server.documents.papers.pdf.visibility import Letter, PageView

MAX_VERSIONS = 12  # earlier ones of a file that are compared with the last
_NOTES = (raw.FPDF_ANNOT_TEXT, raw.FPDF_ANNOT_FILEATTACHMENT, raw.FPDF_ANNOT_SOUND)
_SHOW_THEIR_TEXT = (raw.FPDF_ANNOT_FREETEXT, raw.FPDF_ANNOT_WIDGET)
_WITHOUT_COMMENT = (*_SHOW_THEIR_TEXT, raw.FPDF_ANNOT_LINK, raw.FPDF_ANNOT_POPUP)
_NOT_DISPLAYED = raw.FPDF_ANNOT_FLAG_HIDDEN | raw.FPDF_ANNOT_FLAG_NOVIEW
_EMPTY_STRING = 2  # bytes, as PDFium measures it


@dataclass(slots=True)
class Inspection:
    omitted: set[Omission] = field(default_factory=set)
    pages: set[int] = field(default_factory=set)  # the indices of those that a copy must flatten
    letters: list[Letter] = field(default_factory=list)  # of a converted file


def inspect_pdf(data: bytes, *, converted: bool) -> Inspection:
    """Finds what a PDF holds unseen. A `converted` one was made from an Office file."""
    pdf = _open(data)
    found = Inspection()
    is_signed = raw.FPDF_GetSignatureCount(pdf) > 0
    for index in range(len(pdf)):
        page = pdf[index]
        if any(kind != raw.FPDF_ANNOT_LINK for _, kind, _ in _annotations(page)):
            found.pages.add(index)
        found.omitted.update(_remove_comments(page))
        if is_signed:  # a seal is meant to lie over the signer's name
            _remove_fields(page)
        view = _view(pdf, page, index, converted)
        if any(letter.is_unseen for letter in view.letters):
            found.omitted.add("unseen_text")
            found.pages.add(index)
        if view.has_covered_picture() or has_cropped_picture(view.page):
            found.omitted.add("covered_pictures")
            found.pages.add(index)
        if converted:
            found.letters += view.letters
        view.page.close()
    if pdf.count_attachments():
        found.omitted.add("embedded_files")
    if _has_deleted_words(data):
        found.omitted.add("deletions")
    if found.omitted and is_signed:
        found.omitted.add("signatures")
    return found


def visible_copy(data: bytes, flattened: set[int], *, converted: bool) -> bytes:
    """Returns a new file with the pages alone, of which those in `flattened` are made anew."""
    pdf = _open(data)
    indices = list(range(len(pdf)))
    rotations = []
    for index in range(len(pdf)):
        page = pdf[index]
        rotations.append(page.get_rotation())
        if index in flattened:
            _remove_comments(page)
            view = _view(pdf, page, index, converted)
            indices[index] = len(pdf)
            append_flat_page(pdf, view)
            view.page.close()
        else:
            _drop_unused_resources(page)
    copy = pypdfium2.PdfDocument.new()
    copy.import_pages(pdf, indices)
    for page, rotation in zip(copy, rotations, strict=True):
        page.set_rotation(rotation)
        page.close()
    copy.save(file := io.BytesIO())
    return file.getvalue()


def _open(data: bytes) -> pypdfium2.PdfDocument:
    pdf = pypdfium2.PdfDocument(data)
    pdf.init_forms()
    return pdf


def _view(
    pdf: pypdfium2.PdfDocument, page: pypdfium2.PdfPage, index: int, converted: bool
) -> PageView:
    """Closes the page, and judges it anew with its annotations as content."""
    if raw.FPDFPage_GetAnnotCount(page):
        page.render(scale=16 / max(page.get_size()))  # gives an appearance to those without one
    page.close()
    page = load_flattened(pdf, index + 1)
    page.set_rotation(0)
    return PageView(page, keep_overflow=converted)


def _annotations(page: pypdfium2.PdfPage) -> Iterator[tuple[int, int, Any]]:
    """Yields each annotation's index, kind and handle. The last comes first, for removing."""
    for index in reversed(range(raw.FPDFPage_GetAnnotCount(page))):
        annotation = raw.FPDFPage_GetAnnot(page, index)
        yield index, raw.FPDFAnnot_GetSubtype(annotation), annotation
        raw.FPDFPage_CloseAnnot(annotation)


def _remove_comments(page: pypdfium2.PdfPage) -> set[Omission]:
    """Removes notes and hidden annotations. Flattening drops the comments on the others."""
    omitted: set[Omission] = set()
    for index, kind, annotation in _annotations(page):
        has_text = any(
            raw.FPDFAnnot_GetStringValue(annotation, key, None, 0) > _EMPTY_STRING
            for key in (b"Contents", b"RC", b"V")
        )
        is_hidden = raw.FPDFAnnot_GetFlags(annotation) & _NOT_DISPLAYED
        if kind in _NOTES or (has_text and kind not in _WITHOUT_COMMENT):
            omitted.add("comments")
        elif has_text and is_hidden and kind in _SHOW_THEIR_TEXT:
            omitted.add("hidden_text")
        if kind in _NOTES or is_hidden:
            raw.FPDFPage_RemoveAnnot(page, index)
    return omitted


def _remove_fields(page: pypdfium2.PdfPage) -> None:
    for index, kind, _ in _annotations(page):
        if kind == raw.FPDF_ANNOT_WIDGET:
            raw.FPDFPage_RemoveAnnot(page, index)


def _drop_unused_resources(page: pypdfium2.PdfPage) -> None:
    """Pages may share one list of pictures. PDFium shortens it when a page is added to."""
    raw.FPDFPage_InsertObject(page, raw.FPDFPageObj_CreateNewRect(0, 0, 0, 0))
    page.gen_content()
    page.close()


def _has_deleted_words(data: bytes) -> bool:
    """Whether an earlier version has words that the last lacks. Editors often only append."""
    ends = [mark.end() for mark in re.finditer(rb"%%EOF", data)][:-1][:MAX_VERSIONS]
    if not ends:
        return False
    words = _words(data)
    for end in ends:
        with suppress(pypdfium2.PdfiumError):  # not every such mark ends a version
            if not _words(data[:end]) <= words:
                return True
    return False


def _words(data: bytes) -> set[str]:
    words: set[str] = set()
    for page in pypdfium2.PdfDocument(data):
        words.update(re.findall(r"\w+", page.get_textpage().get_text_range()))
        page.close()
    return words
