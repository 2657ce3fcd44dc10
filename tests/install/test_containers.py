"""Tests the files of the image that podman built, and the Compose files on native programs."""

import json
import shlex
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from tests.install.machine import BUILD, bare_machine

pytestmark = pytest.mark.timeout(600)
ROOT = BUILD.parent
APART = ["unshare", "--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child"]


def test_built_image_serves_pages_and_sound(tmp_path: Path) -> None:
    image = json.loads((BUILD / "image.json").read_text())
    command = ["systemd-run", "--unit=image", f"--uid={image['User']}"]
    command += [f"--working-directory={image['WorkingDir']}", "env", *image["Env"]]
    with bare_machine(tmp_path, BUILD / "image") as machine:
        machine.run("echo 127.0.0.1 localhost > /etc/hosts")  # as a container engine does
        machine.run(shlex.join(command + image["Entrypoint"] + image["Cmd"]))
        machine.until("journalctl -a -u image", lambda log: "nghe lại được tiếng của mình" in log)
        fetch = "import urllib.request as r; print(r.urlopen('http://localhost:8000').read())"
        assert "/assets/" in machine.run(shlex.join(["python3", "-c", fetch]))
        machine.run("ls /opt/chibo/lib/*/site-packages/signaling/native/_media-*")
        machine.run("runuser -u chibo -- touch /var/backups/chibo/file /etc/chibo/passphrase")
        assert machine.run("find /opt/chibo -name .env") == ""


def run_services(file: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        command = [*APART, sys.executable, "-m", "tests.install.services", file, folder]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        assert list(Path(folder).glob("backups/chibo/*.tar"))
    assert "✗" not in done.stdout  # of `chibo check`
    return done.stdout


def test_compose_services_form_working_installation() -> None:
    output = run_services("compose.yaml")
    assert "nghe lại được tiếng của mình qua wss://hop.example.vn." in output
    assert "Total lost packets 0 " in output  # through the TURN server
    assert "TCP ports: [80, 443, 3478, 5432, 7880, 7881, 8000]" in output


def test_committees_compose_services_become_ready_and_back_up() -> None:
    assert "TCP ports: [80, 443, 5432, 8000]" in run_services("compose.committee.yaml")
