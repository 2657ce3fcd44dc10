"""The files of the example with several hosts, each read by the program that it is for."""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

from server.config import Config
from server.ops import settings_file
from tests.support.cluster import HOSTS, nginx_command


@pytest.mark.needs("nginx")
def test_nginx_accepts_the_example(tmp_path: Path) -> None:
    subprocess.run([*nginx_command(tmp_path, {}), "-t"], check=True)


@pytest.mark.needs("systemd-analyze")
def test_systemd_accepts_the_units(tmp_path: Path) -> None:
    for unit in HOSTS.parent.rglob("*.service"):
        text = re.sub(r"(?m)^ExecStart=\S+", "ExecStart=/bin/true", unit.read_text("utf-8"))
        (tmp_path / unit.name).write_text(text, "utf-8")
    (tmp_path / "chibo.service.d").mkdir()
    shutil.copy(HOSTS / "roles.conf", tmp_path / "chibo.service.d")
    units = [tmp_path / f"{name}.service" for name in ("chibo", "chibo@app", "livekit")]
    done = subprocess.run(["systemd-analyze", "verify", *units], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")


def test_roles_are_confined_like_the_single_service() -> None:
    single, role = (
        re.findall(r"(?s)KillMode=.*\[Install]", (HOSTS.parent / name).read_text("utf-8"))
        for name in ("chibo.service", "chibo@.service")
    )
    assert single == role != []


def test_appended_settings_replace_those_of_a_single_server(tmp_path: Path) -> None:
    file = tmp_path / "chibo.env"
    file.write_text(
        f"CHIBO_DATA={tmp_path}\nCHIBO_PUBLIC_URL=https://hop.example.vn\nCHIBO_PORT=443\n"
        "CHIBO_TLS_CERT=/cert.pem\nCHIBO_TLS_KEY=/key.pem\nCHIBO_MEDIA_HOST=0.0.0.0"
        + (HOSTS / "chibo.env").read_text("utf-8").replace("/srv/chibo", str(tmp_path))
    )
    (tmp_path / "trust").mkdir()
    config = Config.load(settings_file.read(file), at_work=False)
    assert (config.port, config.tls_cert, config.own_engine) == (8000, "", False)
