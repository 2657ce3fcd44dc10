"""Reads the certificates and revocation lists (CRLs) in the trust folder.

It accepts the formats in which authorities publish them and Windows saves them.
"""

import base64
import codecs
import re
from collections.abc import Iterator
from pathlib import Path
from typing import TypeAlias

from asn1crypto import cms, core, crl, x509

from server.documents.signatures.messages import SignatureFault

FILE_SUFFIXES = (".pem", ".crt", ".cer", ".der", ".p7b", ".p7c", ".crl")
_BLOCK = re.compile(r"^[ \t\ufeff]*-----BEGIN [^-]+-----([^-]+)-----END ", re.M)

TrustItem: TypeAlias = x509.Certificate | crl.CertificateList


def read_trust_folder(folder: Path | None) -> Iterator[TrustItem]:
    """Raises SignatureFault for a file that cannot be read whole."""
    for file in sorted(folder.glob("[!.]*")) if folder else ():
        ending = file.suffix.lower()
        if ending not in FILE_SUFFIXES:
            continue
        try:
            for der in _der_blocks(file.read_bytes()):
                # Lists are fetched unattended: what comes in their place must never be a root.
                yield from [_list(der)] if ending == ".crl" else _parse_trust_items(der)
        except (OSError, ValueError, TypeError, LookupError):
            raise SignatureFault("trust_unreadable", file=file.name) from None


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
    _ = one.issuer.native, one.not_valid_after, one.subject.native  # parsed only when read
    return one


def _list(der: bytes) -> crl.CertificateList:
    one = crl.CertificateList.load(der)
    _ = one.issuer.native, one["tbs_cert_list"]["this_update"].native
    return one
