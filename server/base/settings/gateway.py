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

    @classmethod
    def read(cls, read: SettingsReader, public_host: str) -> Self:
        """Reads the gateway's settings, adding each invalid one to `read.problems`."""
        switch = read.text("CHIBO_SIP", "off")
        if switch not in ("on", "off"):
            read.problems.append(say("gateway_setting.switch", value=switch))
        if switch != "on":
            return cls()
        port = partial(read.number, invalid=partial(say, "config.port"), allowed=range(1, 65536))
        count = partial(read.number, invalid=partial(say, "config.number"), allowed=range(1000))
        host, tls_port = (
            _address(read, "CHIBO_SIP_HOST", LOOPBACK),
            port("CHIBO_SIP_TLS_PORT", 5061),
        )
        cert, key = map(read.optional_path, ("CHIBO_SIP_TLS_CERT", "CHIBO_SIP_TLS_KEY"))
        if bool(cert) != bool(key):
            read.problems.append(say("gateway_setting.half_tls"))
        telephones = count("CHIBO_SIP_TELEPHONES", 4)
        room_systems = count("CHIBO_SIP_ROOM_SYSTEMS", 1)
        return cls(
            enabled=True,
            service_key=read.secret("CHIBO_SIP_SERVICE_KEY"),
            host=host,
            public_ip=_address(read, "CHIBO_SIP_PUBLIC_IP", host),
            port=port("CHIBO_SIP_PORT", 5060),
            tls_port=tls_port,
            rtp_ports=_rtp_ports(read, telephones + room_systems),
            exchanges=_exchanges(read),
            tls_cert=cert or read.optional_path("CHIBO_TLS_CERT"),
            tls_key=key or read.optional_path("CHIBO_TLS_KEY"),
            trusted_ca=read.optional_path("CHIBO_SIP_CA_FILE"),
            max_telephones=telephones,
            max_room_systems=room_systems,
            prompts=read.optional_path("CHIBO_SIP_PROMPTS_DIR"),
            telephone_number=read.text("CHIBO_SIP_NUMBER").strip(),
            dial_in_address=read.text(
                "CHIBO_SIP_ADDRESS", f"sip:hop@{public_host}:{tls_port};transport=tls"
            ),
        )


def _address(read: SettingsReader, name: str, default: str) -> str:
    text = read.text(name, default)
    try:
        if not IPv4Address(text).is_unspecified:
            return text
    except ValueError:
        pass
    read.problems.append(say("gateway_setting.address", name=name, value=text))
    return default


def _exchanges(read: SettingsReader) -> tuple[IPv4Network, ...]:
    name = "CHIBO_SIP_EXCHANGE"
    try:
        networks = tuple(map(IPv4Network, read.items(name)))
        if all(network.prefixlen >= 8 for network in networks):
            return networks
    except ValueError:
        pass
    read.problems.append(say("gateway_setting.exchange", value=read.text(name)))
    return ()


def _rtp_ports(read: SettingsReader, calls: int) -> range:
    text = read.text("CHIBO_SIP_RTP_PORTS", f"{RTP_PORTS[0]}-{RTP_PORTS[-1]}")
    needed = max(calls, 1) * PORTS_PER_CALL
    if match := re.fullmatch(r"(\d{4,5})-(\d{4,5})", text):
        ports = range(int(match[1]), int(match[2]) + 1)
        if len(ports) >= needed and ports[0] % 2 == 0 and ports[0] >= 1024 and ports[-1] < 65536:
            return ports
    read.problems.append(say("gateway_setting.rtp_ports", value=text, needed=needed))
    return RTP_PORTS
