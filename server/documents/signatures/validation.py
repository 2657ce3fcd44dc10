"""Validates the signatures of a PDF.

The file must be unchanged and signed by the right people in the right order. Each
certificate must have been valid when the signature was time-stamped, and each time
stamp must have been renewed before it expired.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from io import BytesIO

from asn1crypto import x509
from pyhanko.pdf_utils.reader import PdfFileReader
from pyhanko.sign import diff_analysis
from pyhanko.sign.diff_analysis import DEFAULT_DIFF_POLICY, ModificationLevel
from pyhanko.sign.fields import MDPPerm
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
from server.documents.signatures.placement import end_of_text, signature_box, signature_page
from server.documents.signatures.revocation_data import embedded_revocation_data
from server.documents.signatures.trust import (
    WEAK_DIGESTS,
    Chain,
    TrustStore,
    is_issued_to,
    may_sign,
    may_stamp,
    name_of,
)

# As Acrobat does, and unlike pyHanko's default, this permits visible signatures after a
# certifying one. The Government Cipher Committee's program certifies every first signature.
FURTHER_SIGNATURES = diff_analysis.StandardDiffPolicy(
    DEFAULT_DIFF_POLICY.global_rules,
    diff_analysis.FormUpdatingRule(
        [
            diff_analysis.SigFieldCreationRule(allow_new_visible_after_certify=True),
            diff_analysis.SigFieldModificationRule(),
            diff_analysis.GenericFieldModificationRule(),
        ]
    ),
)
LEEWAY = 36  # points above a signer's box, so a hand-placed one covers at most their title


@dataclass(frozen=True, slots=True)
class Timestamp:
    revision: int
    at: datetime
    certificate: x509.Certificate
    chain: Chain


async def validate_signatures(pdf: bytes, expected: SignatureExpectations) -> ValidatedPdf:
    """Validates a PDF's signatures and time stamps. Raises SignatureFault at the first fault."""
    trust = TrustStore(expected)
    reader = await check_integrity(pdf, expected, trust)
    stamps, unknown = await _stamps(reader, trust, expected.now)
    valid = []
    for sig, signer in zip(reader.embedded_regular_signatures, expected.signers, strict=False):
        later = [stamp for stamp in stamps if stamp.revision > sig.signed_revision]
        if not later:
            raise trust.missing("no_stamp", name=signer.name, stamp_root=", ".join(unknown))
        stamp = later[0]
        chain = await trust.chain(sig.signer_cert, later[0].at)
        chains = (chain, *(other.chain for other in later))
        sha1 = dict.fromkeys(name for other in chains for name in other.sha1_authorities)
        valid.append(
            ValidSignature(
                name=signer.name,
                issuer=name_of(sig.signer_cert.issuer),
                independent=chain.independent,
                at=stamp.at.isoformat(),
                stamped_by=name_of(stamp.certificate.subject),
                stamp_independent=stamp.chain.independent,
                sha1_authorities=", ".join(sha1),
            )
        )
    # pyHanko passes over what no cross-reference names; a viewer that repairs the file shows it.
    if len(pdf) != max(sum(list(sig.byte_range)[-2:]) for sig in reader.embedded_signatures):
        raise SignatureFault("changed")
    return ValidatedPdf(pdf, tuple(valid), stamps[-1].certificate.not_valid_after)


async def check_integrity(
    pdf: bytes, expected: SignatureExpectations, trust: TrustStore
) -> PdfFileReader:
    """Checks that a PDF is unaltered and has the right signers. Raises SignatureFault.

    Also adds its embedded certificates and revocation data to `trust`.
    """
    reader = PdfFileReader(BytesIO(pdf))
    unsigned = pdf[: expected.unsigned_size]
    top = max(signature_box(unsigned, signer)[3] for signer in expected.signers) + LEEWAY
    # Signing programs are often set to the last page, so the space below an annex is allowed too.
    tops = dict([end_of_text(unsigned), (signature_page(unsigned), top)])
    require_only_signatures(reader, unsigned, tops)
    signatures = reader.embedded_regular_signatures
    if not signatures:
        raise SignatureFault("unsigned")
    for sig in reader.embedded_signatures:
        await _require_intact(sig)
        trust.certificates += sig.other_embedded_certs
    for turn, sig in enumerate(signatures):
        _require_signer(sig.signer_cert, turn, expected.signers)
    if expected.distinct_keys:
        _require_distinct_keys([sig.signer_cert for sig in signatures], expected.signers)
    if "/DSS" in reader.root:
        trust.certificates += DocumentSecurityStore.read_dss(reader).load_certs()
    trust.carried = embedded_revocation_data(reader)
    return reader


async def _require_intact(sig: EmbeddedPdfSignature) -> None:
    no_trust = ValidationContext(trust_roots=[], allow_fetching=False)  # trust is checked later
    is_stamp = sig.sig_object_type == "/DocTimeStamp"
    validate = async_validate_pdf_timestamp if is_stamp else async_validate_pdf_signature
    if {sig.md_algorithm, sig.external_md_algorithm} & WEAK_DIGESTS:
        raise SignatureFault("weak", name=name_of(sig.signer_cert.subject))
    policy = DEFAULT_DIFF_POLICY if sig.docmdp_level is MDPPerm.NO_CHANGES else FURTHER_SIGNATURES
    status = await validate(sig, no_trust, diff_policy=policy)
    level = status.modification_level
    if not status.intact or not status.valid or level in (None, ModificationLevel.OTHER):
        raise SignatureFault("changed")


def _require_signer(certificate: x509.Certificate, turn: int, signers: Sequence[Signer]) -> None:
    name = name_of(certificate.subject)
    if turn >= len(signers):
        raise SignatureFault("no_authority", name=name)
    if not is_issued_to(certificate, signers[turn].name):
        later = any(is_issued_to(certificate, signer.name) for signer in signers[turn + 1 :])
        raise SignatureFault("order" if later else "person", name=name, wanted=signers[turn].name)
    if not may_sign(certificate):
        raise SignatureFault("usage", name=name)


def _require_distinct_keys(
    certificates: Sequence[x509.Certificate], signers: Sequence[Signer]
) -> None:
    owners: dict[bytes, Signer] = {}
    for certificate, signer in zip(certificates, signers, strict=False):
        owner = owners.setdefault(certificate.public_key.sha256, signer)
        if owner.person != signer.person:
            raise SignatureFault("same_certificate")


async def _stamps(
    reader: PdfFileReader, trust: TrustStore, now: datetime
) -> tuple[list[Timestamp], list[str]]:
    """Returns a PDF's trusted time stamps, and the issuers of the untrusted ones.

    Untrusted stamps are no fault: a signer's own program may have added them.
    """
    stamps: list[Timestamp] = []
    unknown = set()
    for sig in reader.embedded_timestamp_signatures:
        certificate = sig.signer_cert
        at = sig.signed_data["encap_content_info"]["content"].parsed["gen_time"].native
        if not may_stamp(certificate):
            continue
        try:
            chain = await trust.chain(certificate, at)
        except SignatureFault as fault:
            if fault.code != "untrusted":
                raise
            unknown.add(name_of(certificate.issuer))
        else:
            stamps.append(Timestamp(sig.signed_revision, at, certificate, chain))
    for index, stamp in enumerate(stamps):
        # The cell's own clock cannot prolong what an independent authority vouched for.
        independent = stamp.chain.independent
        later = (
            newer.at for newer in stamps[index + 1 :] if newer.chain.independent >= independent
        )
        try:
            await trust.chain(stamp.certificate, max(stamp.at, next(later, now)), listed=False)
        except SignatureFault:
            raise SignatureFault("stamp_lapsed", at=stamp_vi(stamp.at)) from None
    return stamps, sorted(unknown)
