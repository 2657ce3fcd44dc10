"""Diagnoses why an address of this installation is unreachable, with the next step."""

import socket
from urllib.parse import urlsplit

from websockets.exceptions import InvalidMessage, InvalidStatus

from server.base.connection_failures import certificate_reason, connection_failure
from server.base.error_causes import causes
from server.base.texts import say
from signaling.client.localhost import is_local

PROXY_ALONE = (502, 503, 504)  # the proxy answers, but its upstream does not


class Unreachable(Exception):
    """A URL of this installation is unreachable; if `only_here`, perhaps only from this host."""

    def __init__(self, code: str, url: str, *, only_here: bool = False, **params: object) -> None:
        parts = urlsplit(url)
        secure = parts.scheme in ("https", "wss")
        known = {"host": parts.hostname, "port": parts.port or (443 if secure else 80)}
        super().__init__(say(f"reach.{code}", url=url, **known | params))
        self.code = code
        self.only_here = only_here


def explain(error: BaseException, url: str) -> Unreachable:
    """Turns a connection error into an Unreachable that names its cause."""
    if code := connection_failure(error):
        only_here = code in ("closed", "silent") and not _is_local_url(url)
        return Unreachable(code, url, only_here=only_here, reason=certificate_reason(error))
    for cause in causes(error):
        match cause:
            case InvalidStatus():
                return explain_status(cause.response.status_code, url)
            case InvalidMessage():
                return Unreachable("no_media_server", url)
    return Unreachable("broken", url, reason=str(error))


def explain_status(number: int, url: str) -> Unreachable:
    """Turns an unexpected HTTP status into an Unreachable that names its likely cause."""
    if number in (401, 403):
        return Unreachable("wrong_secret", url)
    if number in PROXY_ALONE:
        return Unreachable("proxy_alone", url)
    return Unreachable("no_media_server", url)


def _is_local_url(url: str) -> bool:
    """Checks if the URL's host resolves to an address of this machine."""
    host = urlsplit(url).hostname or ""
    try:
        addresses = socket.getaddrinfo(host, None, type=socket.SOCK_STREAM)
    except OSError:
        return False
    return any(is_local(str(info[4][0])) for info in addresses)
