"""Signs a PDF and adds the data for long-term validation (PAdES B-LTA).

A signature passes the same checks whether it was made here or by the signer's own
program.
"""

import secrets
import time
from dataclasses import replace
from datetime import datetime
from io import BytesIO

from asn1crypto import cms, x509
from pyhanko.pdf_utils.content import PdfContent
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.layout import AxisAlignment, BoxConstraints, SimpleBoxLayoutRule
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign import fields, signers
from pyhanko.sign.validation import DocumentSecurityStore, read_certification_data
from pyhanko.stamp import StaticStampStyle

from server.documents.signatures.keys import open_signer
from server.documents.signatures.messages import (
    HeldKey,
    Pkcs11Token,
    SignatureExpectations,
    SignatureFault,
    SoftwareKey,
    TimestampSource,
    ValidatedPdf,
)
from server.documents.signatures.placement import (
    HEIGHT,
    WIDTH,
    signature_appearance,
    signature_box,
    signature_page,
)
from server.documents.signatures.revocation_data import RevocationData
from server.documents.signatures.timestamps import stamp_chain, timestamper
from server.documents.signatures.trust import Chain, TrustStore
from server.documents.signatures.validation import check_integrity, validate_signatures

WHOLE_BOX = SimpleBoxLayoutRule(AxisAlignment.ALIGN_MID, AxisAlignment.ALIGN_MID)
STAMP_ATTEMPTS = 16
STAMP_SECONDS = 15
# The space reserved for an authority's time stamp, in hex digits. It cannot be estimated from a
# sample stamp, because the authority's servers have different certificate chains.
STAMP_BYTES = 32 << 10


class _Appearance(PdfContent):
    """Draws a visible signature from an in-memory PDF; pyHanko's own class needs a file."""

    def __init__(self, pdf: bytes) -> None:
        super().__init__()
        self._pdf = pdf

    def render(self) -> bytes:
        assert self.writer is not None
        page = self.writer.import_page_as_xobject(PdfFileReader(BytesIO(self._pdf)))
        self.resources.xobject["/Appearance"] = page
        self.box = BoxConstraints(width=WIDTH, height=HEIGHT)
        return b"/Appearance Do"


async def add_signature(
    pdf: bytes,
    expected: SignatureExpectations,
    stamp_source: TimestampSource,
    turn: int,
    key: SoftwareKey | Pkcs11Token | HeldKey,
) -> ValidatedPdf:
    """Signs and time-stamps a PDF as the signer at index `turn`. Raises SignatureFault."""
    person = expected.signers[turn]
    field = f"Signature{turn + 1}-{secrets.token_hex(4)}"
    unsigned_pdf = pdf[: expected.unsigned_size]
    page = signature_page(unsigned_pdf)
    left, bottom, right, top = map(round, signature_box(unsigned_pdf, person))
    metadata = signers.PdfSignatureMetadata(
        field, "sha256", name=person.name, subfilter=fields.SigSeedSubFilter.PADES
    )
    if not pdf.endswith(b"\n"):
        pdf += b"\n"  # PDF/A wants what is appended to begin on a line of its own
    appearance = _Appearance(signature_appearance(person.name, expected.now))
    with open_signer(key, person.name) as signer:
        signed_pdf = await signers.PdfSigner(
            metadata,
            signer,
            timestamper=timestamper(stamp_source, expected.now),
            stamp_style=StaticStampStyle(
                background=appearance, border_width=0, background_layout=WHOLE_BOX
            ),
            new_field_spec=fields.SigFieldSpec(field, page, (left, bottom, right, top)),
        ).async_sign_pdf(
            IncrementalPdfFileWriter(BytesIO(pdf)),
            bytes_reserved=2 * STAMP_BYTES if stamp_source.url else None,
        )
    return await add_archive_timestamp(signed_pdf.getvalue(), expected, stamp_source, turn)


async def add_archive_timestamp(
    pdf: bytes, expected: SignatureExpectations, stamp_source: TimestampSource, turn: int | None
) -> ValidatedPdf:
    """Embeds the validation data and adds a time stamp over the whole file.

    The signature at index `turn` is the new one and must be valid now; with None, only the
    time stamp is renewed. Raises SignatureFault.
    """
    trust = TrustStore(expected)
    chains = []
    trust.known += RevocationData.parse(stamp_source.revocations)
    if turn is not None:
        _require_others_can_sign(PdfFileReader(BytesIO(pdf)), len(expected.signers))
    reader = await check_integrity(pdf, expected, trust)
    signatures = reader.embedded_regular_signatures
    if turn is not None:
        if len(signatures) != turn + 1:
            raise SignatureFault("unsigned" if len(signatures) <= turn else "several")
        chains.append(await trust.chain(signatures[turn].signer_cert, expected.now))
    stamped_pdf = await _stamp_file(pdf, chains, trust, stamp_source, expected.now)
    return await validate_signatures(stamped_pdf, replace(expected, revocation_cache=None))


async def _stamp_file(
    pdf: bytes, chains: list[Chain], trust: TrustStore, source: TimestampSource, now: datetime
) -> bytes:
    """Embeds certificate chains and their revocation data in a PDF, and time-stamps it.

    The time stamp must cover the validation data of the server that issues it. One address may
    have several servers, so the issuer is known only from its answer. If the issuer's chain was
    not embedded, it is added and the file is stamped again.
    """
    stamper = timestamper(source, now)
    chains = list(chains)
    if not source.url:
        chains.append(await trust.chain(x509.Certificate.load(source.key.certificate), now))
    fault = SignatureFault("stamp_away")
    deadline = time.monotonic() + STAMP_SECONDS
    for _ in range(STAMP_ATTEMPTS):
        writer = _writer_with_validation_data(pdf, chains, trust)
        stamped_pdf = await signers.PdfTimeStamper(stamper).async_timestamp_pdf(
            writer, "sha256", bytes_reserved=STAMP_BYTES if source.url else None
        )
        token = PdfFileReader(stamped_pdf).embedded_timestamp_signatures[-1].pkcs7_content
        try:
            chain = await stamp_chain(cms.ContentInfo.load(token), trust, now)
        except SignatureFault as chain_fault:
            fault = chain_fault
        else:
            if chain.fingerprints in [embedded_chain.fingerprints for embedded_chain in chains]:
                return bytes(stamped_pdf.getvalue())
            chains.append(chain)
        if time.monotonic() > deadline:
            break
    raise fault


def _writer_with_validation_data(
    pdf: bytes, chains: list[Chain], trust: TrustStore
) -> IncrementalPdfFileWriter:
    """Starts an update of the PDF that embeds the chains and their revocation data."""
    paths = [chain.path for chain in chains]
    certificates = (certificate for path in paths for certificate in path)
    revocation_data = (trust.known + trust.carried).about(certificates)
    writer = IncrementalPdfFileWriter(BytesIO(pdf))
    DocumentSecurityStore.supply_dss_in_writer(
        writer, None, paths=paths, crls=revocation_data.lists, ocsps=revocation_data.responses
    )
    return writer


def _require_others_can_sign(reader: PdfFileReader, signer_count: int) -> None:
    """Refuses a signature that would prevent the remaining signers from signing.

    That is one that forbids all changes before the last signer, or certifies without being first.
    """
    if signer_count == 1 or reader.encrypted:
        return
    signatures = reader.embedded_regular_signatures
    certification = read_certification_data(reader)
    if any(
        signature.docmdp_level is fields.MDPPerm.NO_CHANGES
        for signature in signatures[: signer_count - 1]
    ):
        raise SignatureFault("locked")
    if certification and signatures and certification.author_sig != signatures[0].sig_object:
        raise SignatureFault("certified_late")
