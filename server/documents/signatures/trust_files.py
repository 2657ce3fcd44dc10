"""Reads the certificates and revocation lists (CRLs) in the trust folder.

It accepts the formats in which authorities publish them and Windows saves them.
"""

import base64
import codecs
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

from asn1crypto import cms, core, crl, x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm

from signaling.shared.files import children

FILE_SUFFIXES = (".pem", ".crt", ".cer", ".der", ".p7b", ".p7c", ".crl")
ALLOW_SHA1 = "allow-sha1-"  # begins the name of a file whose certificates may be signed with SHA-1
PARSE_ERRORS = (ValueError, TypeError, LookupError, AttributeError)  # of asn1crypto
_BLOCK = re.compile(r"^[ \t\ufeff]*-----BEGIN [^-]+-----([^-]+)-----END ", re.M)

type TrustItem = x509.Certificate | crl.CertificateList


@dataclass(slots=True)
class TrustFolder:
    certificates: list[x509.Certificate] = field(default_factory=list)
    lists: list[crl.CertificateList] = field(default_factory=list)
    sha1_allowed: set[bytes] = field(default_factory=set)  # SHA-256 of each such certificate
    bad_files: list[str] = field(default_factory=list)


def trust_files(folder: Path | None) -> list[Path]:
    files = children(folder, "[!.]*") if folder else []
    return [file for file in files if file.suffix.lower() in FILE_SUFFIXES]


def read_trust_folder(folder: Path | None) -> TrustFolder:
    """Loads the trust folder's certificates and CRLs, listing unreadable files in `bad_files`.

    A file with a damaged copy of another certificate is listed too, but only that copy is skipped.
    """
    trust = TrustFolder()
    certificates_with_files: list[tuple[str, x509.Certificate]] = []
    for file in trust_files(folder):
        try:
            items = _read_file(file)
        except (OSError, *PARSE_ERRORS):
            trust.bad_files.append(file.name)
            continue
        certificates = [item for item in items if isinstance(item, x509.Certificate)]
        certificates_with_files += [(file.name, cert) for cert in certificates]
        trust.lists += [item for item in items if isinstance(item, crl.CertificateList)]
        if file.name.lower().startswith(ALLOW_SHA1):
            trust.sha1_allowed |= {cert.sha256 for cert in certificates}
    all_certs = [cert for _, cert in certificates_with_files]
    for name, cert in certificates_with_files:
        if not _is_damaged_copy(cert, all_certs):
            trust.certificates.append(cert)
        elif name not in trust.bad_files:
            trust.bad_files.append(name)
    return trust


def _is_damaged_copy(cert: x509.Certificate, all_certificates: list[x509.Certificate]) -> bool:
    """Returns whether a certificate is a corrupt duplicate of an authentic one.

    Path building keeps only the first certificate of an issuer and serial number.
    """

    def is_authentic(certificate: x509.Certificate) -> bool:
        return any(is_signed_by(certificate, issuer) for issuer in all_certificates)

    same_serial_certs = [
        other for other in all_certificates if other.issuer_serial == cert.issuer_serial
    ]
    has_authentic_twin = any(
        other.sha256 != cert.sha256 and is_authentic(other) for other in same_serial_certs
    )
    return has_authentic_twin and not is_authentic(cert)


def is_signed_by(item: TrustItem, authority: x509.Certificate) -> bool:
    """Verifies the authority's signature on a certificate or CRL; a name may have many keys."""
    # This library is slow to import, and the health check also uses this module.
    from pyhanko_certvalidator.sig_validate import DefaultSignatureValidator

    if item.issuer != authority.subject:
        return False
    signed_bytes = item[0].dump()
    algorithm = item["signature_algorithm"]
    try:
        DefaultSignatureValidator().validate_signature(
            item.signature, signed_bytes, authority.public_key, algorithm
        )
    except (InvalidSignature, UnsupportedAlgorithm, NotImplementedError, *PARSE_ERRORS):
        return False
    return True


def parse_lists(data: bytes) -> list[crl.CertificateList]:
    """Parses revocation lists. Raises one of PARSE_ERRORS for anything else."""
    return [_list(der) for der in _der_blocks(data)]


def _read_file(file: Path) -> Sequence[TrustItem]:
    if file.suffix.lower() == ".crl":
        # Lists are fetched unattended: what comes in their place must never be a root.
        return parse_lists(file.read_bytes())
    return [item for der in _der_blocks(file.read_bytes()) for item in _parse_trust_items(der)]


def _der_blocks(data: bytes) -> list[bytes]:
    """Extracts the DER structures from DER, PEM or bare base64 data."""
    if data[:1] == b"\x30" and data[1:2] >= b"\x80":  # a sequence of 128 bytes or more
        return [data]
    is_utf16 = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = data.decode("utf-16" if is_utf16 else "utf-8-sig", "replace").replace("\r", "\n")
    blocks = _BLOCK.findall(text)
    if len(blocks) != text.count("-----BEGIN "):
        raise ValueError("cut short")
    return [base64.b64decode("".join(block.split()), validate=True) for block in blocks or [text]]


def _parse_trust_items(der: bytes) -> list[TrustItem]:
    if isinstance(core.Sequence.load(der)[0], core.ObjectIdentifier):  # a bundle, PKCS #7
        bundle = cms.ContentInfo.load(der)["content"]
        certificates = [_certificate(cert.dump()) for cert in bundle["certificates"]]
        return [*certificates, *(_list(cert_list.dump()) for cert_list in bundle["crls"])]
    try:
        return [_certificate(der)]
    except ValueError:
        return [_list(der)]


def _certificate(der: bytes) -> x509.Certificate:
    cert = x509.Certificate.load(der)
    # Fields are parsed only when read, and validation reads these of every certificate.
    _ = cert.issuer.native, cert.not_valid_before, cert.not_valid_after, cert.subject.native
    _ = cert.self_issued, cert.issuer_serial, cert.key_identifier, cert.authority_key_identifier
    _ = cert.ca, cert.public_key.sha1, cert["signature_algorithm"].native, cert.signature
    return cert


def _list(der: bytes) -> crl.CertificateList:
    revocation_list = crl.CertificateList.load(der)
    # Fields are parsed only when read, so reading them here reveals a damaged list.
    _ = (
        revocation_list.issuer.native,
        revocation_list.issuer.hashable,
        revocation_list.authority_key_identifier,
        revocation_list.signature,
    )
    _ = [revocation_list["tbs_cert_list"][name].native for name in ("this_update", "next_update")]
    return revocation_list
