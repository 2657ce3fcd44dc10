"""What the example proxies log, and who can reconfigure them."""

import json
import os
import ssl
import stat
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import httpx
import pytest

from server.config import Config
from server.ops.setup import outside_services
from server.ops.setup.finding import FAULT
from server.ops.supervisor import bind_errno
from tests.recording.recorder_rig import Process, running
from tests.support.cluster import caddy_command, nginx_command
from tests.support.ports import free_port
from tests.support.settings import settings
from tests.support.shipped import COMPOSE_FILES, PACKAGING, compose_services
from tests.support.waiting import until_blocking

pytestmark = pytest.mark.needs("nginx", "caddy")
NGINX_FILES = sorted(str(file.relative_to(PACKAGING)) for file in PACKAGING.rglob("nginx.conf"))
SECRET = "the-secret-of-a-member"
ADDRESSES_WITH_SECRETS = (
    f"/xac-nhan/{SECRET}",  # as releases up to 0.5.0 sent it
    f"/api/guest/rtc/v1?access_token={SECRET}",
    f"/api/guest/rtc/v1/validate?access_token={SECRET}",
    f"/rtc/v1?access_token={SECRET}",
    f"/phien/s1/phong?ma={SECRET}",
)


def caddy_without_application(folder: Path, front: int) -> list[str]:
    return caddy_command(folder, front, f"127.0.0.1:{free_port()}", f"127.0.0.1:{free_port()}")


@contextmanager
def proxy_running(command: list[str], folder: Path, front: int, **env: str) -> Iterator[None]:
    home = dict.fromkeys(("XDG_DATA_HOME", "XDG_CONFIG_HOME"), str(folder))
    with running(Process(command, "", folder / "proxy.log", home | env)) as proxy:
        until_blocking(lambda: bind_errno("127.0.0.1", front))
        yield
        proxy.terminate()


@pytest.mark.parametrize("example", [*NGINX_FILES, "Caddyfile"])
def test_failed_requests_are_logged_without_their_secrets(tmp_path: Path, example: str) -> None:
    front = free_port()
    if example == "Caddyfile":
        command = caddy_without_application(tmp_path, front)
    else:
        command = nginx_command(tmp_path, {"443": front}, PACKAGING / example)
    trusted = ssl.create_default_context(cafile=tmp_path / "root.pem")
    site = f"https://localhost:{front}"
    with proxy_running(command, tmp_path, front), httpx.Client(verify=trusted) as browser:
        for address in ADDRESSES_WITH_SECRETS:
            answer = browser.get(site + address, headers={"Referer": site + address})
            assert answer.is_server_error
    logs = "".join(file.read_text() for file in tmp_path.glob("*.log"))
    assert SECRET not in logs
    assert logs.count("status=50") + logs.count('"status":50') == len(ADDRESSES_WITH_SECRETS)


def adapted_caddyfile(environment: dict[str, str]) -> dict:
    command = ["caddy", "adapt", "--config", str(PACKAGING / "Caddyfile")]
    return json.loads(subprocess.check_output(command, env=os.environ | environment))


@pytest.mark.parametrize("file", COMPOSE_FILES)
def test_compose_turns_caddys_admin_api_off(file: str) -> None:
    environment = compose_services(file)["caddy"].get("environment", {})
    assert adapted_caddyfile(environment).get("admin") == {"disabled": True}


def test_caddy_contacts_only_the_named_authority() -> None:
    """By default it also asks ZeroSSL, and the OCSP responder that a certificate names."""
    (policy,) = adapted_caddyfile({})["apps"]["tls"]["automation"]["policies"]
    authority = "https://acme-v02.api.letsencrypt.org/directory"
    assert policy["issuers"] == [{"module": "acme", "ca": authority}]
    assert policy["disable_ocsp_stapling"]


def test_only_caddys_user_can_reload_it(tmp_path: Path) -> None:
    front = free_port()
    command = caddy_without_application(tmp_path, front)
    with proxy_running(command, tmp_path, front):
        mode = (tmp_path / "admin.sock").stat().st_mode
        assert not mode & (stat.S_IWGRP | stat.S_IWOTH)  # connecting needs write permission
        subprocess.run(["caddy", "reload", "--force", *command[2:]], check=True)


@pytest.mark.parametrize("is_open", [True, False])
def test_check_finds_an_open_admin_api(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_open: bool
) -> None:
    front = free_port()
    address = f"127.0.0.1:{free_port()}"
    monkeypatch.setattr(outside_services, "CADDY_ADMIN", address)
    config = Config.load(settings(tmp_path, CHIBO_TRUSTED_PROXIES="127.0.0.1"))
    command = caddy_without_application(tmp_path, front)
    with proxy_running(command, tmp_path, front, ADMIN_API=address if is_open else "off"):
        marks = [result.mark for result in outside_services.check_caddy_admin(config)]
    assert marks == ([FAULT] if is_open else [])
