"""Finds out from an exception why a connection to another server failed."""

import errno
import socket
import ssl
from collections.abc import Iterator

# OpenSSL's X509_V_ERR_*.
UNKNOWN_ISSUER = (2, 18, 19, 20, 21)
_CERTIFICATE_FAULTS = {9: "not_yet", 10: "expired", 62: "other_name", 64: "other_name"}
CERTIFICATE_FAILURES = ("unknown_issuer", *_CERTIFICATE_FAULTS.values())


def causes(error: BaseException | None) -> Iterator[BaseException]:
    """The chain of an exception's causes, the deepest first."""
    chain: list[BaseException] = []
    while error is not None and error not in chain:
        chain.append(error)
        if isinstance(error, BaseExceptionGroup):  # one for each address of a name
            error = error.exceptions[0]
        else:
            error = error.__cause__ or error.__context__
    yield from reversed(chain)


def certificate_error(error: BaseException) -> ssl.SSLCertVerificationError | None:
    """The refusal of the other server's certificate, if that caused the error."""
    return next((c for c in causes(error) if isinstance(c, ssl.SSLCertVerificationError)), None)


def connection_failure(error: BaseException) -> str:
    """`no_name`, `closed`, `silent`, `no_tls`, `unknown_issuer`, `other_name`, `expired` or
    `not_yet`. Empty if the cause is not in the network or in TLS."""
    for cause in causes(error):
        match cause:
            case ssl.SSLWantReadError() | ssl.SSLWantWriteError():
                continue  # non-blocking TLS was waiting when the real error came
            case socket.gaierror():
                return "no_name"
            case ssl.SSLCertVerificationError():
                return _CERTIFICATE_FAULTS.get(cause.verify_code, "unknown_issuer")
            case ssl.SSLError():
                return "no_tls"
            case OSError():  # TimeoutError is one
                return "closed" if _is_refused(cause) else "silent"
    return ""


def _is_refused(error: OSError) -> bool:
    """asyncio makes one error of those of several addresses, and keeps the numbers in its text."""
    return error.errno == errno.ECONNREFUSED or f"[Errno {errno.ECONNREFUSED}]" in str(error)
