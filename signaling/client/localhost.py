"""Local addresses, and TLS for connections that stay on this machine.

A certificate names the public host, but our processes reach each other by a local address. Nobody
can intercept such a connection, so its certificate is not checked; every other one is.
"""

import contextlib
import ipaddress
import socket
import ssl
from urllib.parse import urlsplit

from signaling.shared.tls import client_context


def reachable(host: str) -> str:
    """Converts a listen address to a URL host, mapping wildcard addresses to loopback."""
    if host in ("0.0.0.0", ""):
        return "127.0.0.1"
    if host == "::":
        return "[::1]"
    return f"[{host}]" if ":" in host and not host.startswith("[") else host


def tls_context(url: str) -> ssl.SSLContext:
    """Returns a TLS context for `url`, without certificate checks if its host is local."""
    context = client_context()
    if is_local(urlsplit(url).hostname or ""):
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def is_local(host: str) -> bool:
    """Whether the address belongs to this machine, tested by binding to it."""
    if host == "localhost":
        return True
    with contextlib.suppress(ValueError, OSError):
        family = socket.AF_INET6 if ipaddress.ip_address(host).version == 6 else socket.AF_INET
        with socket.socket(family, socket.SOCK_DGRAM) as probe:
            probe.bind((host, 0))
            return True
    return False


def local_address() -> str:
    """Returns this machine's outbound IP address, without sending anything."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        try:
            probe.connect(("192.0.2.1", 9))  # RFC 5737: documentation, never assigned
        except OSError:
            return "127.0.0.1"
        return str(probe.getsockname()[0])
