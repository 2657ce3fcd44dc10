"""Authentication for metrics: a bearer token if one is set, else loopback only. Pure."""

import hmac
import ipaddress
from collections.abc import Mapping

# Headers that reveal a local proxy. Behind a proxy that sets none of them, configure the token.
FORWARDED = ("x-forwarded-for", "x-real-ip", "forwarded", "via")


def may_scrape(token: str, headers: Mapping[str, str], address: str) -> bool:
    """Whether a caller has the metrics token or, if none is set, is on this machine.

    `headers` has lower-case names. `address` is the client's, or empty if it has none.
    """
    if token:
        return has_token(token, headers)
    return _loopback(address) and not any(name in headers for name in FORWARDED)


def has_token(token: str, headers: Mapping[str, str]) -> bool:
    scheme, _, presented = headers.get("authorization", "").partition(" ")
    if scheme.lower() != "bearer":
        return False
    return hmac.compare_digest(presented.strip().encode(), token.encode())


def _loopback(address: str) -> bool:
    try:
        ip = ipaddress.ip_address(address)
    except ValueError:
        return False
    mapped = ip.ipv4_mapped if isinstance(ip, ipaddress.IPv6Address) else None
    return (mapped or ip).is_loopback
