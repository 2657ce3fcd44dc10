"""Tests the Dockerfile and compose.yaml without a container engine."""

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from tests.install.machine import BUILD, bare_machine

pytestmark = pytest.mark.timeout(600)
ROOT = BUILD.parent
APART = ["unshare", "--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child"]


def test_dockerfile_steps_install_working_program(tmp_path: Path) -> None:
    (tmp_path / "build").mkdir()
    (wheel,) = BUILD.glob("chibo-*.whl")
    shutil.copy(wheel, tmp_path / "build")
    shutil.copy(ROOT / "requirements.txt", tmp_path)
    file = (ROOT / "server/packaging/Dockerfile").read_text("utf-8")
    with bare_machine(tmp_path) as machine:
        for step in file.replace("\\\n", "").splitlines():
            name, _, rest = step.partition(" ")
            if name == "RUN":
                machine.run(rest)
            elif name == "COPY":
                source, target = rest.split()
                machine.run(f"mkdir -p {target} && cp {source} {target}")
        assert "/healthz" in machine.run("runuser -u chibo -- /opt/chibo/bin/chibo openapi")


def test_compose_services_form_working_installation() -> None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)  # PostgreSQL is a user of its own
        command = [*APART, sys.executable, "-m", "tests.install.services", folder]
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    assert "nghe lại được tiếng của mình qua wss://hop.example.vn." in done.stdout
    assert "Total lost packets 0 " in done.stdout  # through the TURN server
