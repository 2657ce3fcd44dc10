"""Signs a PDF and adds the data for long-term validation (PAdES B-LTA).

A signature passes the same checks whether it was made here or by the signer's own
program.
"""

import secrets
from io import BytesIO
from tempfile import NamedTemporaryFile

from asn1crypto import crl
from pyhanko.pdf_utils.incremental_writer import IncrementalPdfFileWriter
from pyhanko.pdf_utils.layout import AxisAlignment, SimpleBoxLayoutRule
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign import fields, signers
from pyhanko.sign.general import extract_certificate_info
from pyhanko.sign.validation import DocumentSecurityStore, read_certification_data
from pyhanko.stamp import StaticStampStyle

from server.documents.signatures.keys import open_signer
from server.documents.signatures.messages import (
    Pkcs11Token,
    SignatureExpectations,
    SignatureFault,
    SoftwareKey,
    TimestampSource,
    ValidatedPdf,
)
from server.documents.signatures.placement import signature_appearance, signature_box
from server.documents.signatures.timestamps import TimestampClient
from server.documents.signatures.trust import TrustStore
from server.documents.signatures.validation import check_integrity, validate_signatures

WHOLE_BOX = SimpleBoxLayoutRule(AxisAlignment.ALIGN_MID, AxisAlignment.ALIGN_MID)


async def add_signature(
    pdf: bytes,
    expected: SignatureExpectations,
    stamping: TimestampSource,
    turn: int,
    key: SoftwareKey | Pkcs11Token,
) -> ValidatedPdf:
    """As the signer whose `turn` it is, from 0. Raises SignatureFault."""
    who, field = expected.signers[turn], f"Signature{turn + 1}-{secrets.token_hex(4)}"
    left, bottom, right, top = map(round, signature_box(pdf[: expected.unsigned_size], who))
    about = signers.PdfSignatureMetadata(
        field, "sha256", name=who.name, subfilter=fields.SigSeedSubFilter.PADES
    )
    if not pdf.endswith(b"\n"):
        pdf += b"\n"  # PDF/A wants what is appended to begin on a line of its own
    with open_signer(key, who.name) as signer, NamedTemporaryFile(suffix=".pdf") as shown:
        shown.write(signature_appearance(who.name, expected.now))
        shown.flush()
        signed = await signers.PdfSigner(
            about,
            signer,
            timestamper=TimestampClient(stamping, expected.now),
            stamp_style=StaticStampStyle.from_pdf_file(
                shown.name, border_width=0, background_layout=WHOLE_BOX
            ),
            new_field_spec=fields.SigFieldSpec(field, -1, (left, bottom, right, top)),
        ).async_sign_pdf(IncrementalPdfFileWriter(BytesIO(pdf)))
    return await add_archive_timestamp(signed.getvalue(), expected, stamping, turn)


async def add_archive_timestamp(
    pdf: bytes, expected: SignatureExpectations, stamping: TimestampSource, turn: int | None
) -> ValidatedPdf:
    """Embeds the validation data and adds a time stamp over the whole file.

    The signature at index `turn` is the new one and must be valid now; with None, only the
    time stamp is renewed. Raises SignatureFault.
    """
    trust, stamper, paths = TrustStore(expected), TimestampClient(stamping, expected.now), []
    trust.lists.append(crl.CertificateList.load(stamping.revocations))
    if turn is not None:
        _require_open(PdfFileReader(BytesIO(pdf)), len(expected.signers))
    signatures = (await check_integrity(pdf, expected, trust)).embedded_regular_signatures
    if turn is not None:
        if len(signatures) != turn + 1:
            raise SignatureFault("unsigned" if len(signatures) <= turn else "several")
        paths.append((await trust.path(signatures[turn].signer_cert, expected.now))[0])
    sample = extract_certificate_info((await stamper.async_dummy_response("sha256"))["content"])
    trust.certificates += sample.other_certs
    try:
        paths.append((await trust.path(sample.signer_cert, expected.now))[0])
    except SignatureFault as fault:
        raise SignatureFault("stamp_unfit", why=fault.sentence) from None
    issuers = {one.issuer.hashable for path in paths for one in path.iter_certs(True)}
    lists = [one for one in trust.lists if one.issuer.hashable in issuers]
    writer = IncrementalPdfFileWriter(BytesIO(pdf))
    DocumentSecurityStore.supply_dss_in_writer(writer, None, paths=paths, crls=lists)
    stamped = await signers.PdfTimeStamper(stamper).async_timestamp_pdf(writer, "sha256")
    return await validate_signatures(stamped.getvalue(), expected)


def _require_open(reader: PdfFileReader, people: int) -> None:
    """A certifying signature, whatever it permits, bears none before it and no new visible field
    after it. Once it was taken, the document could never be signed to its end."""
    if people == 1 or reader.encrypted:
        return
    followed = reader.embedded_regular_signatures[: people - 1]
    locks = any(one.docmdp_level is fields.MDPPerm.NO_CHANGES for one in followed)
    if locks or read_certification_data(reader):
        raise SignatureFault("locked")
