"""Reads the certificates and revocation lists (CRLs) in the trust folder.

It accepts the formats in which authorities publish them and Windows saves them.
"""

import base64
import codecs
import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypeAlias

from asn1crypto import cms, core, crl, x509
from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm

FILE_SUFFIXES = (".pem", ".crt", ".cer", ".der", ".p7b", ".p7c", ".crl")
ALLOW_SHA1 = "allow-sha1-"  # begins the name of a file whose certificates may be signed with SHA-1
PARSE_ERRORS = (ValueError, TypeError, LookupError, AttributeError)  # of asn1crypto
_BLOCK = re.compile(r"^[ \t\ufeff]*-----BEGIN [^-]+-----([^-]+)-----END ", re.M)

TrustItem: TypeAlias = x509.Certificate | crl.CertificateList


@dataclass(slots=True)
class TrustFolder:
    certificates: list[x509.Certificate] = field(default_factory=list)
    lists: list[crl.CertificateList] = field(default_factory=list)
    sha1_allowed: set[bytes] = field(default_factory=set)  # SHA-256 of each such certificate
    bad_files: list[str] = field(default_factory=list)


def trust_files(folder: Path | None) -> list[Path]:
    files = sorted(folder.glob("[!.]*")) if folder else []
    return [file for file in files if file.suffix.lower() in FILE_SUFFIXES]


def read_trust_folder(folder: Path | None) -> TrustFolder:
    """A file that cannot be read whole contributes nothing, and is named in `bad_files`.

    So is a file with a damaged copy of another certificate, but only that copy is left out.
    """
    found = TrustFolder()
    read: list[tuple[str, x509.Certificate]] = []
    for file in trust_files(folder):
        try:
            items = _read_file(file)
        except (OSError, *PARSE_ERRORS):
            found.bad_files.append(file.name)
            continue
        certificates = [one for one in items if isinstance(one, x509.Certificate)]
        read += [(file.name, one) for one in certificates]
        found.lists += [one for one in items if isinstance(one, crl.CertificateList)]
        if file.name.lower().startswith(ALLOW_SHA1):
            found.sha1_allowed |= {one.sha256 for one in certificates}
    every = [one for _, one in read]
    for name, one in read:
        if not _is_damaged_copy(one, every):
            found.certificates.append(one)
        elif name not in found.bad_files:
            found.bad_files.append(name)
    return found


def _is_damaged_copy(one: x509.Certificate, every: list[x509.Certificate]) -> bool:
    """Path building keeps only the first certificate of an issuer and serial number."""

    def is_authentic(certificate: x509.Certificate) -> bool:
        return any(is_signed_by(certificate, issuer) for issuer in every)

    same = [each for each in every if each.issuer_serial == one.issuer_serial]
    return any(each.sha256 != one.sha256 and is_authentic(each) for each in same) and (
        not is_authentic(one)
    )


def is_signed_by(item: TrustItem, authority: x509.Certificate) -> bool:
    """The name does not suffice: an authority keeps it when it changes its key."""
    # Slow to import, and the health check reads the folder.
    from pyhanko_certvalidator.sig_validate import DefaultSignatureValidator

    if item.issuer != authority.subject:
        return False
    signed, how = item[0].dump(), item["signature_algorithm"]
    try:
        DefaultSignatureValidator().validate_signature(
            item.signature, signed, authority.public_key, how
        )
    except (InvalidSignature, UnsupportedAlgorithm, NotImplementedError, *PARSE_ERRORS):
        return False
    return True


def parse_lists(data: bytes) -> list[crl.CertificateList]:
    """Raises one of PARSE_ERRORS for anything but revocation lists."""
    return [_list(der) for der in _der_blocks(data)]


def _read_file(file: Path) -> Sequence[TrustItem]:
    if file.suffix.lower() == ".crl":
        # Lists are fetched unattended: what comes in their place must never be a root.
        return parse_lists(file.read_bytes())
    return [one for der in _der_blocks(file.read_bytes()) for one in _parse_trust_items(der)]


def _der_blocks(data: bytes) -> list[bytes]:
    """DER as it is, each block of PEM, or bare base64."""
    if data[:1] == b"\x30" and data[1:2] >= b"\x80":  # a sequence of 128 bytes or more
        return [data]
    wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    text = data.decode("utf-16" if wide else "utf-8-sig", "replace").replace("\r", "\n")
    blocks = _BLOCK.findall(text)
    if len(blocks) != text.count("-----BEGIN "):
        raise ValueError("cut short")
    return [base64.b64decode("".join(one.split()), validate=True) for one in blocks or [text]]


def _parse_trust_items(der: bytes) -> list[TrustItem]:
    if isinstance(core.Sequence.load(der)[0], core.ObjectIdentifier):  # a bundle, PKCS #7
        bundle = cms.ContentInfo.load(der)["content"]
        certificates = [_certificate(one.dump()) for one in bundle["certificates"]]
        return [*certificates, *(_list(one.dump()) for one in bundle["crls"])]
    try:
        return [_certificate(der)]
    except ValueError:
        return [_list(der)]


def _certificate(der: bytes) -> x509.Certificate:
    one = x509.Certificate.load(der)
    # Fields are parsed only when read, and validation reads these of every certificate.
    _ = one.issuer.native, one.not_valid_before, one.not_valid_after, one.subject.native
    _ = one.self_issued, one.issuer_serial, one.key_identifier, one.authority_key_identifier
    _ = one.ca, one.public_key.sha1, one["signature_algorithm"].native, one.signature
    return one


def _list(der: bytes) -> crl.CertificateList:
    one = crl.CertificateList.load(der)
    _ = one.issuer.native, one.issuer.hashable, one.authority_key_identifier, one.signature
    _ = [one["tbs_cert_list"][name].native for name in ("this_update", "next_update")]
    return one
