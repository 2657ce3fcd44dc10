"""The forgeries of tests/e2e/tampering.md that re-typeset or re-sign a PDF."""

import asyncio
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from io import BytesIO
from unittest.mock import patch

from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.reader import PdfFileReader

from server.documents.issuing.drafting import document_of
from server.documents.issuing.kinds import fold_history
from server.documents.issuing.record import Record
from server.documents.signatures import validation
from server.documents.signatures.signing import add_archive_timestamp, add_signature
from server.session.log.received import parse_log_entries
from tests.server.archive.forger import LOG, MINUTES, RESOLUTION, Forger, flipped, redacted
from tests.server.documents.issuing.authorities import in_years
from tests.server.documents.issuing.samples import OTHER_LAYOUT, set_otherwise
from tests.server.documents.issuing.signing import another_page
from tests.server.documents.issuing.voted import CANAL

PDF, SECOND = f"{RESOLUTION}.pdf", "documents/resolution-v2"


def record_of(f: Forger, stem: str = RESOLUTION) -> Record:
    return Record.from_signed_json(f.data[f"{stem}.json"])


def unsigned(f: Forger) -> bytes:
    return f.data[PDF][: record_of(f).unsigned_size]


def signed(f: Forger, pdf: bytes, at: datetime | None = None, name: str = "") -> Forger:
    """Replaces the resolution with `pdf`, signed via the cell's CA under any name and date."""
    at, own, record = at or datetime.now(UTC), f.truth.authority, record_of(f)
    who = replace(record.signers[0], name=name or record.signers[0].name)
    expected = replace(
        record.signature_expectations(at, None), unsigned_size=len(pdf), signers=(who,)
    )
    done = asyncio.run(
        add_signature(
            pdf, expected, own.timestamp_source("", at), 0, own.issue_personal_key(who.name, at)
        )
    )
    return f.put(PDF, done.pdf).record(RESOLUTION, unsigned_size=len(pdf))


def reset(f: Forger, rules: str) -> Forger:
    document = document_of(record_of(f), fold_history(parse_log_entries(f.data[LOG])))
    return signed(f, set_otherwise(document, rules))


def reworded(f: Forger) -> Forger:
    return reset(f, '#show "500.000": [900.000]')


def corrected(f: Forger, before: str, after: str) -> Forger:
    """Adds version 2 of the resolution, which declares a correction of its third point."""
    first = {name: f.data[name] for name in (PDF, f"{RESOLUTION}.json")}
    texts = {"decided.m1.part.canal": CANAL.replace(before, after)}
    reset(f.record(RESOLUTION, version=2, reason="Sai tên", texts=texts), "")
    for name, data in first.items():
        f.put(name.replace(RESOLUTION, SECOND), f.data[name]).put(name, data)
    return f


def usurped(f: Forger) -> Forger:
    (chair,) = f.json(f"{RESOLUTION}.json")["record"]["signers"]
    f.record(RESOLUTION, signers=[chair | {"person": "p04", "name": "Đảng viên 04"}])
    return signed(f, unsigned(f))


def appended(f: Forger) -> Forger:
    writer = IncrementalPdfFileWriter(file := BytesIO(f.data[PDF]))
    another_page(writer)
    writer.write_in_place()
    return f.put(PDF, file.getvalue()).record(RESOLUTION)


def in_place_of(f: Forger, stem: str, other: str) -> Forger:
    size = record_of(f, other).unsigned_size
    return f.put(f"{stem}.pdf", f.data[f"{other}.pdf"]).record(stem, unsigned_size=size)


def unstamped(f: Forger) -> Forger:
    *_, start, length = PdfFileReader(BytesIO(f.data[PDF])).embedded_signatures[0].byte_range
    return f.put(PDF, f.data[PDF][: start + length]).record(RESOLUTION)


def outside(
    f: Forger, label: str = "chair", at: datetime | None = None, edit=bytes, **how
) -> Forger:
    """Signs the resolution with an external CA's RSA key and timestamp, without validation."""
    others, at = f.truth.others, at or datetime.now(UTC)
    trust = others.trusted_with_sha1(others.folder / "forger", at)
    expected = record_of(f).signature_expectations(at, trust, others.folder / "cache")
    stamping = f.truth.authority.timestamp_source(f"{others.url}/tsa", at)
    pdf = edit(asyncio.run(others.signs(unsigned(f), label, **how)))
    with patch.object(others, "now", at), patch.object(validation, "_require_intact"):
        return f.put(
            PDF, asyncio.run(add_archive_timestamp(pdf, expected, stamping, 0)).pdf
        ).record(RESOLUTION)


def without_the_key(pdf: bytes) -> bytes:
    """Corrupts a PDF's RSA signature value while leaving every hash correct."""
    value = PdfFileReader(BytesIO(pdf)).embedded_signatures[0].signer_info["signature"].native
    return pdf.replace(*(raw.hex().upper().encode() for raw in (value, flipped(value))))


SIGNED: dict[str, Callable[[Forger], Forger | bytes]] = {
    "other-layout": lambda f: reset(f, OTHER_LAYOUT),
    "reworded": reworded,
    "reworded-redacted": lambda f: redacted(reworded(f)),
    "point-added": lambda f: reset(f, '#show "Nà Lúa.": it => [#it Bán nhà văn hóa.]'),
    "corrected": lambda f: corrected(f, "Mên", "Mến"),
    "overcorrected": lambda f: corrected(f, "Không bán", "Bán"),
    "overlaid": lambda f: reset(
        f, '#show "300": box[#text(white)[3#[]0#h(0pt)0]#place(bottom)[900]]'
    ),
    "appended": appended,
    "trailing": lambda f: f.put(PDF, f.data[PDF] + b"1 0 obj null endobj\n").record(RESOLUTION),
    "addendum-replaced": lambda f: in_place_of(f, "documents/addendum-v2", MINUTES),
    "signature-removed": lambda f: f.put(PDF, unsigned(f)).record(RESOLUTION),
    "signature-replayed": lambda f: in_place_of(f, RESOLUTION, "documents/report-v1"),
    "other-signer": lambda f: signed(f, unsigned(f), name="Đảng viên 04"),
    "usurped": usurped,
    "stamp-removed": unstamped,
    "stamp-dated": lambda f: signed(f, unsigned(f), in_years(-0.01)),
    "outside": outside,
    "outside-trusted": outside,
    "pss-trusted": lambda f: outside(f, pss=True),
    "sha1-trusted": lambda f: outside(f, "old-chair", certify=True),
    "stamp-dated-trusted": lambda f: outside(f, "chair-revoked", in_years(-1.5)),
    "forged-trusted": lambda f: outside(f, edit=without_the_key),
}
