"""Finds out from an exception why a connection to another server failed."""

import errno
import socket
import ssl

from server.base.error_causes import causes

# OpenSSL's X509_V_ERR_*.
UNKNOWN_ISSUER = (2, 18, 19, 20, 21)
_CERTIFICATE_FAULTS = {9: "not_yet", 10: "expired", 62: "other_name", 64: "other_name"}
_CERTIFICATE_FAULTS |= dict.fromkeys(UNKNOWN_ISSUER, "unknown_issuer")
CERTIFICATE_FAILURES = ("bad_certificate", *_CERTIFICATE_FAULTS.values())


def certificate_error(error: BaseException) -> ssl.SSLCertVerificationError | None:
    """Returns the certificate verification error among the error's causes, if any."""
    return next((c for c in causes(error) if isinstance(c, ssl.SSLCertVerificationError)), None)


def certificate_reason(error: BaseException) -> str:
    """Returns OpenSSL's reason for refusing a certificate, or ""."""
    return cause.verify_message if (cause := certificate_error(error)) else ""


def connection_failure(error: BaseException) -> str:
    """Classifies a network or TLS error by a short code; returns "" for any other error."""
    for cause in causes(error):
        match cause:
            case ssl.SSLWantReadError() | ssl.SSLWantWriteError():
                continue  # non-blocking TLS was waiting when the real error came
            case socket.gaierror():
                return "no_name"
            case ssl.SSLCertVerificationError():
                return _CERTIFICATE_FAULTS.get(cause.verify_code, "bad_certificate")
            case ssl.SSLError():
                return "no_tls"
            case OSError():  # TimeoutError is one
                return "closed" if _is_refused(cause) else "silent"
    return ""


def _is_refused(error: OSError) -> bool:
    """Detects a refused connection, also in the text of asyncio's multi-address error."""
    return error.errno == errno.ECONNREFUSED or f"[Errno {errno.ECONNREFUSED}]" in str(error)
