"""Settings of the SIP gateway, through which room systems and telephones join."""

import re
from dataclasses import dataclass, field
from functools import partial
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path
from typing import Self

from server.base.texts import say
from signaling.shared.settings import SettingsReader

PORTS_PER_CALL = 4  # RTP and RTCP, for sound and picture
LOOPBACK = "127.0.0.1"
RTP_PORTS = range(20000, 20100)
UNPRIVILEGED_PORTS = range(1024, 65536)
MIN_EXCHANGE_PREFIX = 8  # bits; a wider network is refused


@dataclass(frozen=True, slots=True)
class GatewaySettings:
    enabled: bool = False
    service_key: str = field(default="", repr=False)
    host: str = LOOPBACK  # the address that SIP and RTP bind
    public_ip: str = LOOPBACK  # the address in SDP and SIP headers
    port: int = 5060  # UDP and TCP, opened only for an exchange
    tls_port: int = 5061  # opened only with a certificate
    rtp_ports: range = RTP_PORTS
    exchanges: tuple[IPv4Network, ...] = ()
    tls_cert: Path | None = None
    tls_key: Path | None = None
    trusted_ca: Path | None = None  # for called room systems; None: the system's authorities
    max_telephones: int = 4
    max_room_systems: int = 1
    prompts: Path | None = None  # the body's own recordings, named `<code>.wav`
    telephone_number: str = ""
    dial_in_address: str = ""  # the SIP URI that room systems call

    @property
    def listeners(self) -> dict[str, int]:
        """The SIP ports that callers can reach, by transport."""
        plain_listeners = {"udp": self.port, "tcp": self.port} if self.exchanges else {}
        return plain_listeners | ({"tls": self.tls_port} if self.tls_cert else {})

    @property
    def proxy_port(self) -> int:
        """Kamailio's UDP port on loopback, for the gateway process."""
        return self.tls_port

    @property
    def stack_port(self) -> int:
        """The gateway process's UDP port on loopback, for Kamailio."""
        return self.tls_port + 1

    @classmethod
    def read(cls, read: SettingsReader, public_host: str) -> Self:
        """Reads the gateway's settings, adding each invalid one to `read.problems`."""
        switch = read.text("CHIBO_SIP", "off")
        if switch not in ("on", "off"):
            read.problems.append(say("gateway_setting.switch", value=switch))
        if switch != "on":
            return cls()
        read_port = partial(
            read.number, invalid=partial(say, "config.port"), allowed=range(1, 65535)
        )
        read_count = partial(
            read.number, invalid=partial(say, "config.number"), allowed=range(1000)
        )
        host = _read_address(read, "CHIBO_SIP_HOST", LOOPBACK)
        plain_port = read_port("CHIBO_SIP_PORT", 5060)
        tls_port = read_port("CHIBO_SIP_TLS_PORT", 5061)
        if plain_port in (tls_port, tls_port + 1):
            read.problems.append(say("gateway_setting.same_port"))
        cert = _read_path(read, "CHIBO_SIP_TLS_CERT")
        key = _read_path(read, "CHIBO_SIP_TLS_KEY")
        if bool(cert) != bool(key):
            read.problems.append(say("gateway_setting.half_tls"))
        telephones = read_count("CHIBO_SIP_TELEPHONES", 4)
        room_systems = read_count("CHIBO_SIP_ROOM_SYSTEMS", 1)
        return cls(
            enabled=True,
            service_key=read.secret("CHIBO_SIP_SERVICE_KEY"),
            host=host,
            public_ip=_read_address(read, "CHIBO_SIP_PUBLIC_IP", host),
            port=plain_port,
            tls_port=tls_port,
            rtp_ports=_read_rtp_ports(read, telephones + room_systems),
            exchanges=_read_exchanges(read),
            tls_cert=cert or _read_path(read, "CHIBO_TLS_CERT"),
            tls_key=key or _read_path(read, "CHIBO_TLS_KEY"),
            trusted_ca=read.optional_path("CHIBO_SIP_CA_FILE"),
            max_telephones=telephones,
            max_room_systems=room_systems,
            prompts=read.optional_path("CHIBO_SIP_PROMPTS_DIR"),
            telephone_number=read.text("CHIBO_SIP_NUMBER").strip(),
            dial_in_address=read.text(
                "CHIBO_SIP_ADDRESS", f"sip:hop@{public_host}:{tls_port};transport=tls"
            ),
        )


def _read_path(read: SettingsReader, name: str) -> Path | None:
    """Reads a path without resolving links, which a certificate's renewal may replace."""
    return Path(read.text(name)).absolute() if read.text(name) else None


def _read_address(read: SettingsReader, name: str, default: str) -> str:
    text = read.text(name, default)
    try:
        if not IPv4Address(text).is_unspecified:
            return text
    except ValueError:
        pass
    read.problems.append(say("gateway_setting.address", name=name, value=text))
    return default


def _read_exchanges(read: SettingsReader) -> tuple[IPv4Network, ...]:
    name = "CHIBO_SIP_EXCHANGE"
    try:
        networks = tuple(map(IPv4Network, read.items(name)))
        if all(network.prefixlen >= MIN_EXCHANGE_PREFIX for network in networks):
            return networks
    except ValueError:
        pass
    read.problems.append(say("gateway_setting.exchange", value=read.text(name)))
    return ()


def _read_rtp_ports(read: SettingsReader, calls: int) -> range:
    text = read.text("CHIBO_SIP_RTP_PORTS", f"{RTP_PORTS[0]}-{RTP_PORTS[-1]}")
    required_count = max(calls, 1) * PORTS_PER_CALL
    if match := re.fullmatch(r"(\d{4,5})-(\d{4,5})", text):
        first_port, last_port = map(int, match.groups())
        ports = range(first_port, last_port + 1)
        is_unprivileged = first_port in UNPRIVILEGED_PORTS and last_port in UNPRIVILEGED_PORTS
        starts_even = first_port % 2 == 0  # RTP takes an even port, and RTCP the next one
        if len(ports) >= required_count and starts_even and is_unprivileged:
            return ports
    read.problems.append(say("gateway_setting.rtp_ports", value=text, needed=required_count))
    return RTP_PORTS
