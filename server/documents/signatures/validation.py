"""Validates the signatures of a PDF.

The file must be unchanged and signed by the right people in the right order. Each
certificate must have been valid when the signature was time-stamped, and each time
stamp must have been renewed before it expired.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from io import BytesIO

from asn1crypto import crl, x509
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign.diff_analysis import ModificationLevel
from pyhanko.sign.validation import (
    DocumentSecurityStore,
    EmbeddedPdfSignature,
    async_validate_pdf_signature,
    async_validate_pdf_timestamp,
)
from pyhanko_certvalidator import ValidationContext

from server.base.times import stamp_vi
from server.documents.signatures.messages import (
    SignatureExpectations,
    SignatureFault,
    Signer,
    ValidatedPdf,
    ValidSignature,
)
from server.documents.signatures.modifications import require_only_signatures
from server.documents.signatures.placement import signature_box
from server.documents.signatures.trust import TrustStore, is_issued_to, may_sign, name_of

WEAK = {"md2", "md5", "sha1"}
LEEWAY = 36  # points above a signer's box: a hand that draws it covers no more than their title


@dataclass(frozen=True, slots=True)
class Timestamp:
    revision: int
    at: datetime
    certificate: x509.Certificate
    independent: bool


async def validate_signatures(pdf: bytes, expected: SignatureExpectations) -> ValidatedPdf:
    """Raises SignatureFault with the first thing that is wrong."""
    trust = TrustStore(expected)
    reader = await check_integrity(pdf, expected, trust)
    if "/DSS" in reader.root:
        store = DocumentSecurityStore.read_dss(reader)
        trust.certificates += store.load_certs()
        trust.carried = [crl.CertificateList.load(one.get_object().data) for one in store.crls]
    stamps, found = await _stamps(reader, trust, expected.now), []
    for one, signer in zip(reader.embedded_regular_signatures, expected.signers, strict=False):
        stamp = next((stamp for stamp in stamps if stamp.revision > one.signed_revision), None)
        if stamp is None:
            raise SignatureFault("no_stamp", name=signer.name)
        _, independent = await trust.path(one.signer_cert, stamp.at)
        issuer, by = name_of(one.signer_cert.issuer), name_of(stamp.certificate.subject)
        found.append(
            ValidSignature(
                signer.name, issuer, independent, stamp.at.isoformat(), by, stamp.independent
            )
        )
    # pyHanko passes over what no cross-reference names; a viewer that repairs the file shows it.
    if len(pdf) != max(sum(list(one.byte_range)[-2:]) for one in reader.embedded_signatures):
        raise SignatureFault("changed")
    return ValidatedPdf(pdf, tuple(found), stamps[-1].certificate.not_valid_after)


async def check_integrity(
    pdf: bytes, expected: SignatureExpectations, trust: TrustStore
) -> PdfFileReader:
    """Checks that need no clock; adds embedded certificates to `trust`. Raises SignatureFault."""
    reader, unsigned = PdfFileReader(BytesIO(pdf)), pdf[: expected.unsigned_size]
    top = max(signature_box(unsigned, signer)[3] for signer in expected.signers) + LEEWAY
    require_only_signatures(reader, unsigned, top)
    signatures = reader.embedded_regular_signatures
    if not signatures:
        raise SignatureFault("unsigned")
    for one in reader.embedded_signatures:
        await _require_whole(one)
        trust.certificates += one.other_embedded_certs
    for turn, one in enumerate(signatures):
        _require_signer(one.signer_cert, turn, expected.signers)
    return reader


async def _require_whole(one: EmbeddedPdfSignature) -> None:
    nobody = ValidationContext(trust_roots=[], allow_fetching=False)  # trust is asked apart
    is_stamp = one.sig_object_type == "/DocTimeStamp"
    validate = async_validate_pdf_timestamp if is_stamp else async_validate_pdf_signature
    if {one.md_algorithm, one.external_md_algorithm} & WEAK:
        raise SignatureFault("weak", name=name_of(one.signer_cert.subject))
    status = await validate(one, nobody)
    level = status.modification_level
    if not status.intact or not status.valid or level in (None, ModificationLevel.OTHER):
        raise SignatureFault("changed")


def _require_signer(certificate: x509.Certificate, turn: int, signers: Sequence[Signer]) -> None:
    name = name_of(certificate.subject)
    if turn >= len(signers):
        raise SignatureFault("no_authority", name=name)
    if not is_issued_to(certificate, signers[turn].name):
        later = any(is_issued_to(certificate, one.name) for one in signers[turn + 1 :])
        raise SignatureFault("order" if later else "person", name=name, wanted=signers[turn].name)
    if not may_sign(certificate):
        raise SignatureFault("usage", name=name)


async def _stamps(reader: PdfFileReader, trust: TrustStore, now: datetime) -> list[Timestamp]:
    """Those of authorities that count here; a signer's own program may have added others."""
    stamps: list[Timestamp] = []
    for one in reader.embedded_timestamp_signatures:
        certificate = one.signer_cert
        at = one.signed_data["encap_content_info"]["content"].parsed["gen_time"].native
        uses = certificate.extended_key_usage_value
        if uses is None or "time_stamping" not in uses.native:
            continue
        try:
            _, independent = await trust.path(certificate, at)
        except SignatureFault as fault:
            if fault.code != "untrusted":
                raise
        else:
            stamps.append(Timestamp(one.signed_revision, at, certificate, independent))
    for index, stamp in enumerate(stamps):
        # The cell's own clock cannot prolong what an independent authority vouched for.
        later = (one.at for one in stamps[index + 1 :] if one.independent >= stamp.independent)
        try:
            await trust.path(stamp.certificate, max(stamp.at, next(later, now)), listed=False)
        except SignatureFault:
            raise SignatureFault("stamp_lapsed", at=stamp_vi(stamp.at)) from None
    return stamps
