"""Checks that a PDF's incremental updates add only signatures that hide no text.

pyHanko checks what follows a signature. Changes that come with the first signature are
covered by it, so pyHanko accepts them even if they are another page.
"""

from collections.abc import Collection, Mapping
from io import BytesIO
from typing import Any

from pyhanko.pdf_utils import generic
from pyhanko.pdf_utils.reader import PdfFileReader

from server.documents.signatures.messages import SignatureFault

MAX_REVISIONS = 100
OF_SIGNING = ("/AcroForm", "/DSS", "/Extensions", "/Version", "/Metadata", "/Perms")
ACTIVE = {"/A", "/AA", "/XFA"}


def require_only_signatures(
    reader: PdfFileReader, unsigned: bytes, tops: Mapping[int, float]
) -> None:
    """Raises SignatureFault unless only signatures were added, each below its page's top."""
    issued = PdfFileReader(BytesIO(unsigned))
    first = issued.xrefs.total_revisions
    total = reader.xrefs.total_revisions
    begins = [file.xrefs.get_startxref_for_revision(0) for file in (issued, reader)]
    if total > MAX_REVISIONS or begins[0] != begins[1] or reader.encrypted:
        raise SignatureFault("changed")
    issued_ids = {
        ref.idnum for n in range(first) for ref in issued.xrefs.explicit_refs_in_revision(n)
    }
    for holder, key in ((issued.trailer_view, "/Info"), (issued.root, "/Metadata")):
        if key in holder:
            issued_ids.discard(holder.get_value_as_reference(key).idnum)
    for revision in range(first, total):
        resolver = reader.get_historical_resolver(revision)
        freed = {ref.idnum for ref in reader.xrefs.refs_freed_in_revision(revision)}
        if freed & issued_ids or not _same(issued.root, resolver.root, OF_SIGNING):
            raise SignatureFault("changed")
        for ref in reader.xrefs.explicit_refs_in_revision(revision):
            if ref.idnum in issued_ids and ref.idnum != issued.root_ref.idnum:
                old = issued.get_object(generic.Reference(ref.idnum, 0, issued))
                is_page = isinstance(old, dict) and old.get("/Type") == "/Page"
                if ref.generation or not _same(old, resolver(ref), ("/Annots",) if is_page else ()):
                    raise SignatureFault("changed")
    if ACTIVE & set(_part(reader.root, "/AcroForm")):
        raise SignatureFault("changed")
    for number in range(int(issued.root["/Pages"]["/Count"])):
        page = reader.find_page_for_modification(number)[0]
        for annot in _part(page.get_object(), "/Annots"):
            _require_signature(annot.get_object(), tops.get(number))


def _part(holder: Any, key: str) -> Any:
    return holder.get(key, generic.ArrayObject()).get_object()


def _require_signature(annot: Any, top: float | None) -> None:
    field = annot if "/FT" in annot else _part(annot, "/Parent") or {}
    signature = field.get("/FT") == "/Sig" and "/V" in field
    if annot.get("/Subtype") != "/Widget" or not signature or ACTIVE & set(annot):
        raise SignatureFault("changed")
    left, bottom, right, upper = map(float, annot["/Rect"])
    if left != right and bottom != upper and (top is None or max(bottom, upper) > top):
        raise SignatureFault("covers")


def _same(old: Any, new: Any, but: Collection[str] = ()) -> bool:
    """Compares two PDF objects except for the keys in `but`, without following references."""
    if isinstance(old, generic.IndirectObject):
        target = (old.idnum, old.generation)
        return isinstance(new, generic.IndirectObject) and (new.idnum, new.generation) == target
    if isinstance(old, generic.StreamObject) or isinstance(new, generic.StreamObject):
        return False
    if isinstance(old, generic.DictionaryObject):
        keys = set(old) - set(but)
        alike = isinstance(new, generic.DictionaryObject) and set(new) - set(but) == keys
        return alike and all(_same(old.raw_get(key), new.raw_get(key)) for key in keys)
    if isinstance(old, generic.ArrayObject):
        alike = isinstance(new, generic.ArrayObject) and len(new) == len(old)
        return alike and all(_same(old.raw_get(n), new.raw_get(n)) for n in range(len(old)))
    if isinstance(old, generic.FloatObject) and isinstance(new, generic.FloatObject):
        return abs(float(old) - float(new)) < 0.01  # programs round a page's size as they write
    return bool(old == new)
