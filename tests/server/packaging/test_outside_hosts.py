"""No shipped configuration makes a browser or a server contact a host that nobody chose."""

import asyncio
import json
import re
from pathlib import Path

import pytest
from livekit.protocol.rtc import JoinResponse

from server.config import Config
from server.ops.setup.finding import FAULT, NOTE
from server.ops.setup.media_check import run_echo_test
from server.ops.setup.outside_services import check_livekit_settings
from tests.recording.recorder_rig import KEY, SECRET, Process, livekit_server, running
from tests.support.settings import settings
from tests.support.shipped import COMPOSE_FILES, PACKAGING, compose_services, livekit_settings

CONFIGURATIONS = [
    PACKAGING.parent / "gateway/sip/kamailio.cfg",
    *(
        file
        for file in sorted(PACKAGING.rglob("*"))
        if file.is_file() and file.suffix not in (".py", ".pyc", ".txt")
    ),
]
HOST_NAME = re.compile(r"\b(?:[a-z0-9-]+\.)+(?:com|net|org|io|vn|dev|cloud|info|co)\b")
IP_ADDRESS = re.compile(r"\b\d+\.\d+\.\d+\.\d+\b")
# Placeholders for the operator's own machines, and the bounds of coturn's denied range.
OWN_HOST = re.compile(r"hop\.example\.vn|(10|127|0)\.0\.0\.\d+|203\.0\.113\.\d+|255(\.255){3}")
# The installation manual names both.
DOCUMENTED_HOSTS = {"Caddyfile": {"acme-v02.api.letsencrypt.org"}, "Dockerfile": {"docker.io"}}
# Before adding an image, find out which hosts it contacts by default.
REVIEWED_IMAGES = {"chibo", "postgres", "livekit/livekit-server", "coturn/coturn", "caddy"}
LIVEKIT_SETTINGS = livekit_settings("127.0.0.1")


@pytest.mark.parametrize("file", CONFIGURATIONS, ids=lambda file: f"{file.parent.name}/{file.name}")
def test_file_names_only_the_operators_hosts(file: Path) -> None:
    text = file.read_text("utf-8")
    hosts = HOST_NAME.findall(text) + IP_ADDRESS.findall(text)
    outside = {host for host in hosts if not OWN_HOST.fullmatch(host)}
    assert outside == DOCUMENTED_HOSTS.get(file.name, set())


@pytest.mark.parametrize("file", COMPOSE_FILES)
def test_compose_file_has_only_reviewed_images(file: str) -> None:
    images = {service["image"].partition(":")[0] for service in compose_services(file).values()}
    assert images <= REVIEWED_IMAGES


def test_coturn_is_told_its_address() -> None:
    """The image's own command asks public services for it."""
    coturn = compose_services("compose.yaml")["coturn"]
    assert coturn["entrypoint"]
    assert "--external-ip=10.77.0.1" in coturn["command"]


@pytest.mark.parametrize("file", LIVEKIT_SETTINGS)
def test_livekit_is_told_its_address(file: str) -> None:
    """Otherwise the server itself asks STUN servers for it."""
    rtc = LIVEKIT_SETTINGS[file]["rtc"]
    assert rtc["node_ip"] == "127.0.0.1"
    assert not rtc.get("use_external_ip")


def join(process: Process, folder: Path) -> JoinResponse:
    """Joins with our own client, which contacts none of the ICE servers that it is given."""
    config = Config.load(settings(folder, LIVEKIT_API_KEY=KEY, LIVEKIT_API_SECRET=SECRET))
    with running(process):
        return asyncio.run(run_echo_test(config, process.url))


@pytest.mark.interop
@pytest.mark.parametrize("file", LIVEKIT_SETTINGS)
def test_livekit_sends_browsers_only_to_the_operators_host(tmp_path: Path, file: str) -> None:
    joined = join(livekit_server(tmp_path, shipped=file), tmp_path)
    hosts = {url.split(":")[1] for server in joined.ice_servers for url in server.urls}
    assert hosts == {"127.0.0.1"}
    codecs = {codec.mime for codec in joined.room.enabled_codecs}
    assert codecs == {"video/vp8", "video/rtx", "audio/opus", "audio/red"}
    assert list(check_livekit_settings(joined)) == []


@pytest.mark.interop
def test_check_finds_the_livekit_settings_of_release_0_5_0(tmp_path: Path) -> None:
    process = livekit_server(tmp_path)
    file = Path(process.command[-1])
    earlier = json.loads(file.read_text())
    del earlier["rtc"]["stun_servers"]
    earlier["room"]["enabled_codecs"] = [{"mime": "video/vp8"}, {"mime": "audio/opus"}]
    file.write_text(json.dumps(earlier))
    stun, codecs = check_livekit_settings(join(process, tmp_path))
    assert (stun.mark, codecs.mark) == (FAULT, NOTE)
    assert "global.stun.twilio.com, stun.l.google.com" in stun.text
    assert "audio/red, video/rtx" in codecs.text
