"""ICE host candidates: the addresses that the media ports listen on, admit and announce."""

import contextlib
import ipaddress
import socket
from collections.abc import Iterator
from dataclasses import dataclass

HOST_UDP = 126  # an ICE type preference
HOST_TCP = 90  # lower, so that TCP is used only where UDP does not pass


@dataclass(frozen=True, slots=True)
class Addresses:
    """The addresses to bind UDP to, to announce as ICE candidates, and to accept checks from.

    TCP listens, and is announced, only on the configured host: `udp_only` lists the others.
    `admitted` is None when anybody may come. Otherwise it is this machine's own addresses: nobody
    outside can send from one of them, for the kernel drops arriving packets that claim to come
    from itself (RFC 1812 §5.3.7).
    """

    udp_host: str
    announced: tuple[str, ...]
    udp_only: tuple[str, ...] = ()
    admitted: frozenset[str] | None = None

    def candidates(self, udp_port: int, tcp_port: int) -> list[str]:
        """Returns ICE host candidates for every address: UDP first, then passive TCP."""
        lines: list[str] = []
        for index, address in enumerate((*self.announced, *self.udp_only)):
            # The low 24 bits of the priority prefer earlier addresses (RFC 8445 §5.1.2.1).
            local_preference = 65535 - index
            priority_bits = local_preference << 8 | 255
            udp = f"1 udp {HOST_UDP << 24 | priority_bits} {address} {udp_port} typ host"
            lines.append(f"{len(lines)} {udp}")
            if address in self.announced:
                tcp = f"1 tcp {HOST_TCP << 24 | priority_bits} {address} {tcp_port} typ host"
                lines.append(f"{len(lines)} {tcp} tcptype passive")
        return lines


def plan(host: str, node_ips: tuple[str, ...]) -> Addresses:
    """Chooses the addresses to bind and announce, from `host` and `node_ips`.

    An engine for this machine alone also announces the machine's address in its network, because
    Firefox sends no media to loopback addresses. Raises OSError for a name that does not resolve.
    """
    if not node_ips and _is_loopback(host):
        own_addresses = tuple(_default_route_address(6 if ":" in host else 4))
        if own_addresses:
            wildcard = "::" if ":" in host else "0.0.0.0"
            return Addresses(wildcard, (host,), own_addresses, frozenset((host, *own_addresses)))
    announced_addresses = tuple(
        dict.fromkeys(a for text in node_ips or (host,) for a in _resolve(text))
    )
    return Addresses(host, announced_addresses)


def _is_loopback(text: str) -> bool:
    with contextlib.suppress(ValueError):
        return ipaddress.ip_address(text).is_loopback
    return False


def _resolve(text: str) -> list[str]:
    """Resolves a host to IP addresses; a wildcard gives the default routes' and loopback."""
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        return [str(info[4][0]) for info in socket.getaddrinfo(text, None, type=socket.SOCK_DGRAM)]
    if not address.is_unspecified:
        return [str(address)]
    versions = (6, 4) if address.version == 6 else (4,)
    return [
        *(own_address for version in versions for own_address in _default_route_address(version)),
        "127.0.0.1",
    ]


def _default_route_address(version: int) -> Iterator[str]:
    """Yields this machine's address on its default route, if it has one."""
    family, target = (
        (socket.AF_INET6, "2001:db8::1") if version == 6 else (socket.AF_INET, "192.0.2.1")
    )
    with contextlib.suppress(OSError), socket.socket(family, socket.SOCK_DGRAM) as probe:
        probe.connect((target, 9))  # chooses the route, sends nothing
        yield str(probe.getsockname()[0])
