"""Checks the TLS certificates that browsers are served: one list for all callers."""

import ssl
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509

from server.base.command_errors import explain_error
from server.base.connection_failures import UNKNOWN_ISSUER
from server.base.texts import say
from server.config import Config, is_here
from server.ops.tls import validation

UNUSABLE = "certificate_unusable"  # new files that no server could start with: ours goes on
ANY_TIME = 0x200000  # X509_V_FLAG_NO_CHECK_TIME: expiry is checked by our own clock


@dataclass(frozen=True, slots=True)
class ServedCertificate:
    """The files of one certificate. `key` is None for a proxy's, which we do not read."""

    cert: Path
    key: Path | None
    host: str  # that it must name; empty where nobody comes from elsewhere


def served_certificates(config: Config) -> list[ServedCertificate]:
    found = []
    for files in config.upkeep.certificates:
        url = config.livekit_url if files.media else config.public_url
        host = urlsplit(url).hostname or ""
        named = "" if config.demo or is_here(host) else host
        found.append(ServedCertificate(files.cert, files.key, named))
    return list(dict.fromkeys(found))


@dataclass(frozen=True, slots=True)
class CertificateReport:
    """The result of an inspection, valid until the files or the trust store change."""

    one: ServedCertificate
    chain: tuple[x509.Certificate, ...] = ()
    unusable: str = ""  # why, as a sentence
    issuer_known: bool = True

    @property
    def expires_at(self) -> datetime | None:
        return self.chain[0].not_valid_after_utc if self.chain else None

    def faults(self, now: datetime) -> Iterator[tuple[str, str]]:
        """Codes of alarms, each with a sentence that says what to do."""
        if self.unusable:
            yield UNUSABLE, self.unusable
            return
        own, host = self.chain[0], self.one.host
        codes = list(validation.faults(own, host, now))
        if host and not self.issuer_known:
            codes.append("unknown_issuer")
        params = {"file": self.one.cert} | validation.message_params(own, host)
        for code in codes:
            yield f"certificate_{code}", say(f"answer.certificate_{code}", **params)


def inspect_certificate(one: ServedCertificate) -> CertificateReport:
    """Loads the files as a starting server would. Never raises."""
    try:
        chain = tuple(validation.read_chain(one.cert.read_bytes()))
        key = one.key.read_bytes() if one.key else None
    except OSError as error:
        return CertificateReport(one, unusable=explain_error(error) or str(error))
    except ValueError:
        return CertificateReport(one, unusable=say("answer.no_certificate", file=one.cert))
    if one.key is None or key is None:
        return CertificateReport(one, chain)
    try:
        if not validation.matches_key(chain[0], key):
            message = say("answer.other_key", file=one.key, certificate=one.cert)
            return CertificateReport(one, unusable=message)
        return CertificateReport(one, chain, issuer_known=_issuer_known(one.cert, one.key))
    except (ValueError, ssl.SSLError):
        return CertificateReport(one, unusable=say("answer.no_key", file=one.key))


def _issuer_known(cert: Path, key: Path) -> bool:
    """Whether this machine trusts the issuer, tested by a TLS handshake in memory."""
    ours, theirs = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ssl.create_default_context()
    ours.load_cert_chain(cert, key)
    theirs.check_hostname = False
    theirs.verify_flags |= ANY_TIME
    up, down = ssl.MemoryBIO(), ssl.MemoryBIO()
    server, client = ours.wrap_bio(up, down, server_side=True), theirs.wrap_bio(down, up)
    for side in (client, server, client):
        try:
            side.do_handshake()
        except ssl.SSLWantReadError:
            continue
        except ssl.SSLCertVerificationError as error:
            return error.verify_code not in UNKNOWN_ISSUER
    return True
