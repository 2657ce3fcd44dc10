"""Extracts the searchable passages from a document: everything that its pages show. Pure."""

from collections.abc import Iterable, Iterator

from server.session.minutes.document import Aside, Document, Heading, Paragraph, Table, plain


def lines_of(document: Document) -> Iterator[str]:
    """Yields a document's searchable lines: heading, paragraphs, table rows and signers."""
    doc = document
    yield _joined((doc.title, doc.number, doc.subject, doc.place_date, doc.issuer, doc.superior))
    yield doc.addressee
    for block in doc.blocks:
        match block:
            case Heading():
                yield block.text
            case Paragraph():
                yield plain(block)
            case Aside():
                yield from (f"{block.heading}: {plain(line)}" for line in block.paragraphs)
            case Table():
                yield from map(_joined, (block.head, *block.rows))
    signers = (" ".join((*signer.lines, signer.name)) for signer in (doc.left, doc.right) if signer)
    yield _joined((*signers, *doc.recipients))
    yield doc.footer


def _joined(parts: Iterable[str]) -> str:
    """Joins the parts with a dot, so that adjacent numbers are not read as one."""
    return " · ".join(filter(None, parts))
