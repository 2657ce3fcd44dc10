"""Authentication for metrics: a bearer token if one is set, else loopback only. Pure."""

from __future__ import annotations

import hmac
import ipaddress
from collections.abc import Mapping

# A proxy on this machine passes strangers on; one that says so in none of these needs the token.
FORWARDED = ("x-forwarded-for", "x-real-ip", "forwarded", "via")


def may_scrape(token: str, headers: Mapping[str, str], address: str) -> bool:
    """Whether a caller bears the token or, when it is empty, is on this machine itself.

    `headers` by names in small letters; `address` is the other end's, empty if it has none.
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
