"""`chibo demo --sip`: the SIP gateway on loopback, with a room system and telephones allowed."""

import json
from pathlib import Path

from server.base.settings.gateway import LOOPBACK
from server.config import Config
from server.demo import terminal
from server.demo.client import acting_as
from server.demo.lan import prepare_certificate
from server.demo.people import BY_SLUG
from server.demo.seed import CELL, enter_ruling
from server.gateway.sip.proxy_config import find_kamailio
from server.ops.gateway import gateway_faults, port_faults
from server.ops.launch import CannotStart

PORT = 5080  # softphones take 5060
TLS_PORT = 5081  # softphones take 5061
ROOM_SYSTEM = "Phòng họp trực tuyến xã"
CREDENTIALS = "room-system.json"  # in the cell's data folder
RULE = "telephone.allowed"


def sip_settings(folder: Path, port: int = PORT, tls_port: int = TLS_PORT) -> dict[str, str]:
    """Makes a certificate and its authority in the folder, and returns the gateway's settings."""
    prepare_certificate(folder, LOOPBACK)
    return {
        "CHIBO_SIP": "on",
        "CHIBO_SIP_PORT": str(port),
        "CHIBO_SIP_TLS_PORT": str(tls_port),
        "CHIBO_SIP_ADDRESS": f"sip:hop@{LOOPBACK}:{tls_port};transport=tls",
        "CHIBO_SIP_EXCHANGE": LOOPBACK,
        "CHIBO_SIP_NUMBER": "0900 000 100",
        "CHIBO_SIP_TLS_CERT": str(folder / "server.pem"),
        "CHIBO_SIP_TLS_KEY": str(folder / "server.key"),
        "CHIBO_SIP_CA_FILE": str(folder / "authority.pem"),
    }


def require_gateway(cell: Config) -> None:
    if not find_kamailio():
        raise CannotStart(
            "--sip needs Kamailio. On Debian or Ubuntu, run: sudo systemctl mask kamailio && "
            "sudo apt install kamailio kamailio-tls-modules espeak-ng"
        )
    if faults := [*gateway_faults(cell), *port_faults(cell.gateway)]:
        raise CannotStart(" ".join(faults))


async def allow_telephones(cell: Config, committee: Config) -> None:
    for config, slug in ((cell, "van"), (committee, "phong")):
        async with acting_as(config, BY_SLUG[slug]) as administrator:
            rules = (await administrator.get("/api/rules"))["rules"]
            if {rule["key"]: rule["value"] for rule in rules}[RULE] != "true":
                await enter_ruling(administrator, CELL["committee"], {RULE: "true"}, serial=100)


async def register_room_system(cell: Config) -> None:
    """Registers the demo's room system if it is missing, and keeps its password."""
    path = "/api/admin/room-systems"
    async with acting_as(cell, BY_SLUG["van"]) as administrator:
        if all(row["name"] != ROOM_SYSTEM for row in (await administrator.get(path))["systems"]):
            credentials = await administrator.post(path, name=ROOM_SYSTEM)
            (cell.data_dir / CREDENTIALS).write_text(json.dumps(credentials))


def show_sip_addresses(cell: Config) -> None:
    settings = cell.gateway
    system = json.loads((cell.data_dir / CREDENTIALS).read_text())
    terminal.say(
        "  Call from a softphone on this machine.\n"
        f"  As a telephone:   sip:hop@{settings.host}:{settings.port}\n"
        "                    Sessions convened before the first --sip allow no telephones.\n"
        "                    The first start refuses them until its prompts are ready.\n"
        f"  As a room system: {settings.dial_in_address}, with SRTP\n"
        f"                    user {system['user']}, password {system['password']}\n"
        f"                    authority {settings.trusted_ca}\n"
        "  A softphone's settings are in docs/operating/gateway.md.\n"
    )
