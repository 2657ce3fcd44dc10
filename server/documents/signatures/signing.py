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
# Room for an authority's stamp, in hex digits. A sample says little: its servers' chains differ.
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
    stamping: TimestampSource,
    turn: int,
    key: SoftwareKey | Pkcs11Token | HeldKey,
) -> ValidatedPdf:
    """Signs and time-stamps a PDF as the signer at index `turn`. Raises SignatureFault."""
    person = expected.signers[turn]
    field = f"Signature{turn + 1}-{secrets.token_hex(4)}"
    unsigned = pdf[: expected.unsigned_size]
    page = signature_page(unsigned)
    left, bottom, right, top = map(round, signature_box(unsigned, person))
    metadata = signers.PdfSignatureMetadata(
        field, "sha256", name=person.name, subfilter=fields.SigSeedSubFilter.PADES
    )
    if not pdf.endswith(b"\n"):
        pdf += b"\n"  # PDF/A wants what is appended to begin on a line of its own
    appearance = _Appearance(signature_appearance(person.name, expected.now))
    with open_signer(key, person.name) as signer:
        signed = await signers.PdfSigner(
            metadata,
            signer,
            timestamper=timestamper(stamping, expected.now),
            stamp_style=StaticStampStyle(
                background=appearance, border_width=0, background_layout=WHOLE_BOX
            ),
            new_field_spec=fields.SigFieldSpec(field, page, (left, bottom, right, top)),
        ).async_sign_pdf(
            IncrementalPdfFileWriter(BytesIO(pdf)),
            bytes_reserved=2 * STAMP_BYTES if stamping.url else None,
        )
    return await add_archive_timestamp(signed.getvalue(), expected, stamping, turn)


async def add_archive_timestamp(
    pdf: bytes, expected: SignatureExpectations, stamping: TimestampSource, turn: int | None
) -> ValidatedPdf:
    """Embeds the validation data and adds a time stamp over the whole file.

    The signature at index `turn` is the new one and must be valid now; with None, only the
    time stamp is renewed. Raises SignatureFault.
    """
    trust = TrustStore(expected)
    chains = []
    trust.known += RevocationData.parse(stamping.revocations)
    if turn is not None:
        _require_open(PdfFileReader(BytesIO(pdf)), len(expected.signers))
    signatures = (await check_integrity(pdf, expected, trust)).embedded_regular_signatures
    if turn is not None:
        if len(signatures) != turn + 1:
            raise SignatureFault("unsigned" if len(signatures) <= turn else "several")
        chains.append(await trust.chain(signatures[turn].signer_cert, expected.now))
    stamped = await _stamp_file(pdf, chains, trust, stamping, expected.now)
    return await validate_signatures(stamped, replace(expected, revocation_cache=None))


async def _stamp_file(
    pdf: bytes, chains: list[Chain], trust: TrustStore, source: TimestampSource, now: datetime
) -> bytes:
    """Embeds certificate chains and their revocation data in a PDF, and time-stamps it.

    The stamp covers the data about its own server, and one address may have several servers.
    So the file is stamped again until a trusted server answers whose data is embedded.
    """
    stamper = timestamper(source, now)
    chains = list(chains)
    if not source.url:
        chains.append(await trust.chain(x509.Certificate.load(source.key.certificate), now))
    fault = SignatureFault("stamp_away")
    deadline = time.monotonic() + STAMP_SECONDS
    for _ in range(STAMP_ATTEMPTS):
        paths = [chain.path for chain in chains]
        data = (trust.known + trust.carried).about(cert for path in paths for cert in path)
        writer = IncrementalPdfFileWriter(BytesIO(pdf))
        DocumentSecurityStore.supply_dss_in_writer(
            writer, None, paths=paths, crls=data.lists, ocsps=data.responses
        )
        stamped = await signers.PdfTimeStamper(stamper).async_timestamp_pdf(
            writer, "sha256", bytes_reserved=STAMP_BYTES if source.url else None
        )
        token = PdfFileReader(stamped).embedded_timestamp_signatures[-1].pkcs7_content
        try:
            chain = await stamp_chain(cms.ContentInfo.load(token), trust, now)
        except SignatureFault as unfit:
            fault = unfit
        else:
            if chain.fingerprints in [known.fingerprints for known in chains]:
                return bytes(stamped.getvalue())
            chains.append(chain)
        if time.monotonic() > deadline:
            break
    raise fault


def _require_open(reader: PdfFileReader, people: int) -> None:
    """Refuses a signature that would prevent the remaining signers from signing.

    That is one that forbids all changes before the last signer, or certifies without being first.
    """
    if people == 1 or reader.encrypted:
        return
    signatures = reader.embedded_regular_signatures
    certified = read_certification_data(reader)
    if any(sig.docmdp_level is fields.MDPPerm.NO_CHANGES for sig in signatures[: people - 1]):
        raise SignatureFault("locked")
    if certified and signatures and certified.author_sig != signatures[0].sig_object:
        raise SignatureFault("certified_late")
