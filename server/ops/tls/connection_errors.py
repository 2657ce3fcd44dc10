"""Diagnoses why an address of this installation is unreachable, with the next step."""

import errno
import socket
import ssl
from collections.abc import Iterator
from urllib.parse import urlsplit

from websockets.exceptions import InvalidMessage, InvalidStatus

from server.base.texts import say
from signaling.client.localhost import is_local

# OpenSSL's X509_V_ERR_*: what it says of a certificate that it does not accept.
NOT_YET, EXPIRED, OTHER_NAME, OTHER_ADDRESS = 9, 10, 62, 64
UNKNOWN_ISSUER = (2, 18, 19, 20, 21)
PROXY_ALONE = (502, 503, 504)  # the proxy answers, but its upstream does not


class Unreachable(Exception):
    """`str` is the sentence. `only_here`: other machines may reach the address all the same."""

    def __init__(self, code: str, url: str, *, only_here: bool = False, **params: object) -> None:
        parts = urlsplit(url)
        secure = parts.scheme in ("https", "wss")
        known = {"host": parts.hostname, "port": parts.port or (443 if secure else 80)}
        super().__init__(say(f"reach.{code}", url=url, **known | params))
        self.code, self.only_here = code, only_here


def explain(error: BaseException, url: str) -> Unreachable:
    """The cause among an error's causes."""
    for cause in causes(error):
        match cause:
            case socket.gaierror():
                return Unreachable("no_name", url)
            case ssl.SSLCertVerificationError():
                return Unreachable(_certificate_error_code(cause.verify_code), url)
            case ssl.SSLError():
                return Unreachable("no_tls", url)
            case InvalidStatus():
                return explain_status(cause.response.status_code, url)
            case InvalidMessage():
                return Unreachable("no_media_server", url)
            case OSError() if _is_refused(cause):
                return Unreachable("closed", url, only_here=not _is_local_url(url))
            case TimeoutError() | OSError():
                return Unreachable("silent", url, only_here=not _is_local_url(url))
    return Unreachable("broken", url, reason=str(error))


def explain_status(number: int, url: str) -> Unreachable:
    """For an HTTP answer that is none of ours."""
    if number in (401, 403):
        return Unreachable("wrong_secret", url)
    if number in PROXY_ALONE:
        return Unreachable("proxy_alone", url)
    return Unreachable("no_media_server", url)


def _certificate_error_code(code: int) -> str:
    if code in (OTHER_NAME, OTHER_ADDRESS):
        return "other_name"
    if code in UNKNOWN_ISSUER:
        return "unknown_issuer"
    return {EXPIRED: "expired", NOT_YET: "not_yet"}.get(code, "unknown_issuer")


def _is_refused(error: OSError) -> bool:
    """asyncio makes one error of those of several addresses, and keeps the numbers in its text."""
    return error.errno == errno.ECONNREFUSED or f"[Errno {errno.ECONNREFUSED}]" in str(error)


def _is_local_url(url: str) -> bool:
    """Whether the address is this machine's own, so that no router stands before it."""
    host = urlsplit(url).hostname or ""
    try:
        found = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError:
        return False
    return any(is_local(str(info[4][0])) for info in found)


def causes(error: BaseException | None) -> Iterator[BaseException]:
    """The deepest first, for that is what happened."""
    chain: list[BaseException] = []
    while error is not None and error not in chain:
        chain.append(error)
        if isinstance(error, BaseExceptionGroup):  # one for each address of a name
            error = error.exceptions[0]
        else:
            error = error.__cause__ or error.__context__
    yield from reversed(chain)
