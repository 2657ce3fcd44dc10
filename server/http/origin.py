"""CSRF protection: refuses cross-site requests that carry our cookie."""

import hmac
from urllib.parse import urlsplit

from starlette.requests import HTTPConnection

from server.base.errors import Forbidden
from server.base.keys import Keyring
from server.config import Config
from server.http.routing import PEERS, Route, Who
from server.store.caller import Principal

SAFE = ("GET", "HEAD", "OPTIONS")
WITHOUT_COOKIE = (Who.RECORDER, Who.WORKER, *PEERS, Who.METRICS)
BEFORE_SIGN_IN = (Who.ANYONE, Who.PASSWORD_GIVEN)  # there is no Me yet to take the token from


def csrf_token(keys: Keyring, sign_in_id: str) -> str:
    return keys.mac("csrf", sign_in_id.encode())


def check_origin(
    config: Config, keys: Keyring, route: Route, request: HTTPConnection, principal: Principal
) -> None:
    """Raises Forbidden if a write or WebSocket has a foreign origin or a wrong CSRF token."""
    if route.method in SAFE or route.who in WITHOUT_COOKIE or route.path.startswith("/api/peer/"):
        return
    if not same_origin(config, request, required=True):
        raise Forbidden("wrong_origin")
    if route.method == "WS" or route.who in BEFORE_SIGN_IN or principal.sign_in_id is None:
        return
    token = request.headers.get("x-csrf", "")
    if not hmac.compare_digest(token.encode(), csrf_token(keys, principal.sign_in_id).encode()):
        raise Forbidden("wrong_csrf")


def same_origin(config: Config, request: HTTPConnection, required: bool) -> bool:
    """Returns whether Origin and Sec-Fetch-Site show that our own pages sent the request."""
    site, origin = request.headers.get("sec-fetch-site"), request.headers.get("origin")
    if site not in (None, "same-origin", "none"):
        return False
    if origin is None:
        return site is not None or not required
    if origin == config.public_url:
        return True
    # A local installation answers under any loopback name, and the demo has one for each person.
    parts = urlsplit(origin)
    host = parts.hostname or ""
    local = host in ("localhost", "127.0.0.1") or (config.demo and host.endswith(".localhost"))
    here = config.hostname in ("localhost", "127.0.0.1")
    return local and here and parts.netloc == request.headers.get("host")
