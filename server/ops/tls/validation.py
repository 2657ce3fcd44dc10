"""Validates a TLS certificate, to find faults before a browser does."""

from collections.abc import Iterator
from datetime import datetime

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
    load_pem_private_key,
)

from server.base.times import date_vi


def read_chain(pem: bytes) -> list[x509.Certificate]:
    """Parses a PEM certificate chain, leaf first. Raises ValueError if it has no certificate."""
    return x509.load_pem_x509_certificates(pem)


def covers_host(certificate: x509.Certificate, host: str) -> bool:
    """Checks the host against the alternative names; a wildcard matches one label (RFC 6125)."""
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return False
    if host in map(str, names.get_values_for_type(x509.IPAddress)):
        return True
    above = host.partition(".")[2]
    known = {name.lower() for name in names.get_values_for_type(x509.DNSName)}
    return host in known or (bool(above) and f"*.{above}" in known)


def matches_key(certificate: x509.Certificate, key: bytes) -> bool:
    """Whether this is the certificate's key. Raises ValueError if it is no key that we can read."""
    try:
        public = load_pem_private_key(key, None).public_key()
    except (TypeError, UnsupportedAlgorithm) as error:  # it has a passphrase, or is too old
        raise ValueError(str(error)) from None
    form = Encoding.DER, PublicFormat.SubjectPublicKeyInfo
    return public.public_bytes(*form) == certificate.public_key().public_bytes(*form)


def faults(certificate: x509.Certificate, host: str, now: datetime) -> Iterator[str]:
    """Codes of the faults that browsers reject; without a host, any name is accepted."""
    if host and not covers_host(certificate, host):
        yield "other_name"
    if now >= certificate.not_valid_after_utc:
        yield "expired"
    if now < certificate.not_valid_before_utc:
        yield "not_yet"


def message_params(certificate: x509.Certificate, host: str) -> dict[str, str]:
    """The parameters for the messages about a certificate's faults."""
    return {"host": host, "names": names_of(certificate), "until": last_day(certificate)}


def last_day(certificate: x509.Certificate) -> str:
    """Formats the certificate's expiry date in Vietnam's time zone."""
    return date_vi(certificate.not_valid_after_utc)


def names_of(certificate: x509.Certificate) -> str:
    """Formats the certificate's alternative names, or else its subject, for display."""
    try:
        names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return certificate.subject.rfc4514_string()
    return ", ".join(str(name.value) for name in names)


def days_left(certificate: x509.Certificate, now: datetime) -> int:
    return (certificate.not_valid_after_utc - now).days
