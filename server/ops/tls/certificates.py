"""Inspects the TLS certificates that the installation serves to browsers."""

import ssl
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    PublicFormat,
    load_pem_private_key,
)

from server.base.command_errors import explain_error
from server.base.connection_failures import UNKNOWN_ISSUER
from server.base.error_causes import error_text
from server.base.texts import say
from server.base.times import date_vi
from server.config import Config, is_here
from signaling.shared.tls import client_context

UNUSABLE = "certificate_unusable"  # the running server keeps its old files, but cannot restart
ANY_TIME = 0x200000  # X509_V_FLAG_NO_CHECK_TIME: expiry is checked by our own clock


@dataclass(frozen=True, slots=True)
class ServedCertificate:
    """The files of one certificate. `key` is None for a proxy's, which we do not read."""

    cert: Path
    key: Path | None
    host: str  # the name it must cover; empty for a local or demo installation


def served_certificates(config: Config) -> list[ServedCertificate]:
    certificates = []
    for files in config.upkeep.certificates:
        url = config.livekit_url if files.media else config.public_url
        host = urlsplit(url).hostname or ""
        required_host = "" if config.demo or is_here(host) else host
        certificates.append(ServedCertificate(files.cert, files.key, required_host))
    return list(dict.fromkeys(certificates))


@dataclass(frozen=True, slots=True)
class CertificateReport:
    """The result of inspecting a TLS certificate, valid until its files or trust store change."""

    served: ServedCertificate
    chain: tuple[x509.Certificate, ...] = ()
    unusable: str = ""  # a sentence that says why the files cannot be used; empty if they can
    issuer_known: bool = True

    @property
    def expires_at(self) -> datetime | None:
        return self.chain[0].not_valid_after_utc if self.chain else None

    def faults(self, now: datetime) -> Iterator[tuple[str, str]]:
        """Yields the certificate's problems as an alarm code and a sentence with the remedy."""
        if self.unusable:
            yield UNUSABLE, self.unusable
            return
        leaf = self.chain[0]
        host = self.served.host
        codes = list(faults(leaf, host, now))
        if host and not self.issuer_known:
            codes.append("unknown_issuer")
        params = {"file": self.served.cert} | message_params(leaf, host)
        for code in codes:
            yield f"certificate_{code}", say(f"answer.certificate_{code}", **params)


def inspect_certificate(files: ServedCertificate) -> CertificateReport:
    """Loads a certificate and key as a starting server would, and reports. Never raises."""
    try:
        chain = tuple(read_chain(files.cert.read_bytes()))
        key = files.key.read_bytes() if files.key else None
    except OSError as error:
        return CertificateReport(files, unusable=explain_error(error) or error_text(error))
    except ValueError:
        return CertificateReport(files, unusable=say("answer.no_certificate", file=files.cert))
    if files.key is None or key is None:
        return CertificateReport(files, chain)
    try:
        if not matches_key(chain[0], key):
            message = say("answer.other_key", file=files.key, certificate=files.cert)
            return CertificateReport(files, unusable=message)
        return CertificateReport(files, chain, issuer_known=_is_issuer_known(files.cert, files.key))
    except ValueError, ssl.SSLError:
        return CertificateReport(files, unusable=say("answer.no_key", file=files.key))


def _is_issuer_known(cert: Path, key: Path) -> bool:
    """Whether this machine trusts the issuer, tested by a TLS handshake in memory."""
    server_context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    client_side_context = client_context()
    server_context.load_cert_chain(cert, key)
    client_side_context.check_hostname = False
    client_side_context.verify_flags |= ANY_TIME
    to_server = ssl.MemoryBIO()
    to_client = ssl.MemoryBIO()
    server = server_context.wrap_bio(to_server, to_client, server_side=True)
    client = client_side_context.wrap_bio(to_client, to_server)
    # The client says hello, the server sends its certificate, and the client verifies it.
    for side in (client, server, client):
        try:
            side.do_handshake()
        except ssl.SSLWantReadError:
            continue
        except ssl.SSLCertVerificationError as error:
            return error.verify_code not in UNKNOWN_ISSUER
    return True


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
    _, _, parent_domain = host.partition(".")
    dns_names = {name.lower() for name in names.get_values_for_type(x509.DNSName)}
    return host in dns_names or (bool(parent_domain) and f"*.{parent_domain}" in dns_names)


def matches_key(certificate: x509.Certificate, key: bytes) -> bool:
    """Whether this is the certificate's key. Raises ValueError if it is no key that we can read."""
    try:
        public_key = load_pem_private_key(key, None).public_key()
    except (TypeError, UnsupportedAlgorithm) as error:  # it has a passphrase, or is too old
        raise ValueError(str(error)) from None
    form = Encoding.DER, PublicFormat.SubjectPublicKeyInfo
    return public_key.public_bytes(*form) == certificate.public_key().public_bytes(*form)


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
