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
# The entries of the document catalogue that signing may change.
SIGNING_KEYS = ("/AcroForm", "/DSS", "/Extensions", "/Version", "/Metadata", "/Perms")
ACTIVE_KEYS = {"/A", "/AA", "/XFA"}  # actions and XFA forms, which can run when the file is viewed
NUMBER_TOLERANCE = 0.01  # programs round a page's size when they write it


def require_only_signatures(
    reader: PdfFileReader, unsigned: bytes, tops: Mapping[int, float]
) -> None:
    """Raises SignatureFault unless only signatures were added to the `unsigned` file.

    `tops` gives, by page index, the greatest height that a visible signature may reach. A page
    that is not in it may have no visible signature.
    """
    original = PdfFileReader(BytesIO(unsigned))
    original_revisions = original.xrefs.total_revisions
    total_revisions = reader.xrefs.total_revisions
    original_start = original.xrefs.get_startxref_for_revision(0)
    signed_start = reader.xrefs.get_startxref_for_revision(0)
    if total_revisions > MAX_REVISIONS or original_start != signed_start or reader.encrypted:
        raise SignatureFault("changed")
    protected_ids = _protected_object_ids(original)
    for revision in range(original_revisions, total_revisions):
        _require_objects_unchanged(original, reader, revision, protected_ids)
    if ACTIVE_KEYS & set(_entry_or_empty(reader.root, "/AcroForm")):
        raise SignatureFault("changed")
    for page_index in range(int(original.root["/Pages"]["/Count"])):
        page, _resources = reader.find_page_for_modification(page_index)
        for annot in _entry_or_empty(page.get_object(), "/Annots"):
            _require_signature(annot.get_object(), tops.get(page_index))


def _protected_object_ids(original: PdfFileReader) -> set[int]:
    """The numbers of all the original's objects except its metadata, which signing may update."""
    object_ids = {
        ref.idnum
        for revision in range(original.xrefs.total_revisions)
        for ref in original.xrefs.explicit_refs_in_revision(revision)
    }
    for holder, key in ((original.trailer_view, "/Info"), (original.root, "/Metadata")):
        if key in holder:
            object_ids.discard(holder.get_value_as_reference(key).idnum)
    return object_ids


def _require_objects_unchanged(
    original: PdfFileReader, reader: PdfFileReader, revision: int, protected_ids: set[int]
) -> None:
    """Refuses a revision that frees or alters a protected object. Pages may gain annotations."""
    resolver = reader.get_historical_resolver(revision)
    freed_ids = {ref.idnum for ref in reader.xrefs.refs_freed_in_revision(revision)}
    if freed_ids & protected_ids or not _are_equal(original.root, resolver.root, SIGNING_KEYS):
        raise SignatureFault("changed")
    for ref in reader.xrefs.explicit_refs_in_revision(revision):
        if ref.idnum not in protected_ids or ref.idnum == original.root_ref.idnum:
            continue
        original_object = original.get_object(generic.Reference(ref.idnum, 0, original))
        is_page = isinstance(original_object, dict) and original_object.get("/Type") == "/Page"
        changeable_keys = ("/Annots",) if is_page else ()
        if ref.generation or not _are_equal(original_object, resolver(ref), changeable_keys):
            raise SignatureFault("changed")


def _entry_or_empty(holder: Any, key: str) -> Any:
    return holder.get(key, generic.ArrayObject()).get_object()


def _require_signature(annot: Any, top: float | None) -> None:
    field = annot if "/FT" in annot else _entry_or_empty(annot, "/Parent") or {}
    is_signature = field.get("/FT") == "/Sig" and "/V" in field
    if annot.get("/Subtype") != "/Widget" or not is_signature or ACTIVE_KEYS & set(annot):
        raise SignatureFault("changed")
    left, bottom, right, upper = map(float, annot["/Rect"])
    is_visible = left != right and bottom != upper
    if is_visible and (top is None or max(bottom, upper) > top):
        raise SignatureFault("covers")


def _are_equal(old: Any, new: Any, ignored_keys: Collection[str] = ()) -> bool:
    """Compares two PDF objects except for `ignored_keys`, without following references."""
    if isinstance(old, generic.IndirectObject):
        target = (old.idnum, old.generation)
        return isinstance(new, generic.IndirectObject) and (new.idnum, new.generation) == target
    if isinstance(old, generic.StreamObject) or isinstance(new, generic.StreamObject):
        return False
    if isinstance(old, generic.DictionaryObject):
        keys = set(old) - set(ignored_keys)
        has_same_shape = (
            isinstance(new, generic.DictionaryObject) and set(new) - set(ignored_keys) == keys
        )
        return has_same_shape and all(
            _are_equal(old.raw_get(key), new.raw_get(key)) for key in keys
        )
    if isinstance(old, generic.ArrayObject):
        has_same_shape = isinstance(new, generic.ArrayObject) and len(new) == len(old)
        return has_same_shape and all(
            _are_equal(old.raw_get(n), new.raw_get(n)) for n in range(len(old))
        )
    if isinstance(old, generic.FloatObject) and isinstance(new, generic.FloatObject):
        return abs(float(old) - float(new)) < NUMBER_TOLERANCE
    return bool(old == new)
