"""Tests install.sh and the systemd unit without installing them."""

import re
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

PACKAGING = Path(__file__).parents[3] / "server/packaging"
UNIT = (PACKAGING / "chibo.service").read_text("utf-8")


@pytest.mark.parametrize("script", sorted(PACKAGING.glob("*.sh")), ids=lambda path: path.name)
def test_packaging_scripts_are_valid_posix_shell(script: Path) -> None:
    subprocess.run(["sh", "-n", script], check=True)


def test_unit_lifts_journalds_rate_limit() -> None:
    """journald's default of 10,000 lines in 30 s counts requests and the security log together."""
    assert "\nLogRateLimitIntervalSec=1s\nLogRateLimitBurst=1000000\n" in UNIT


def test_installer_creates_every_path_in_systemd_unit() -> None:
    script = (PACKAGING / "install.sh").read_text("utf-8").replace("$base", "/opt/chibo")
    created = {
        Path(word)
        for line in script.splitlines()
        if line.startswith(("install -d ", "ln "))
        for word in line.split()
    }
    paths = [Path(path) for path in re.findall(r"(/(?:etc|opt|var)/\S+)", UNIT)]
    assert len(paths) > 1
    for path in paths:
        assert created.intersection((path, *path.parents)), path


def test_installer_refuses_truncated_wheel_with_one_line_message(tmp_path: Path) -> None:
    script = (PACKAGING / "install.sh").read_text("utf-8")
    begin = script[: script.index("wheel=")]
    looking = script[
        script.index('"$python" -c \'import sys, zipfile') : script.index("optional()")
    ]
    wheel = tmp_path / "chibo.whl"
    with zipfile.ZipFile(wheel, "w") as file:
        file.writestr("server/cli.py", "word " * 1000)

    def run() -> tuple[int, str]:
        lines = f"{begin}\npython={sys.executable} wheel={wheel}\n{looking}"
        done = subprocess.run(["sh", "-c", lines], capture_output=True, text=True)
        return done.returncode, done.stderr

    assert run() == (0, "")
    wheel.write_bytes(wheel.read_bytes()[:3000])
    status, errors = run()
    assert status == 1
    assert "không nguyên vẹn" in errors
    assert len(errors.splitlines()) == 1


@pytest.mark.needs("root")
def test_installer_changes_data_ownership_without_following_symlinks(tmp_path: Path) -> None:
    data, outside = tmp_path / "var/lib/chibo", tmp_path / "outside"
    for folder in (data / "keys", outside, tmp_path / "var/backups/chibo"):
        folder.mkdir(parents=True)
    for file in (data / "chibo.db", data / "keys/seal.pem", outside / "file"):
        file.touch()
    (data / "linked").symlink_to(outside)
    script = (PACKAGING / "install.sh").read_text("utf-8")
    (line,) = (line for line in script.splitlines() if line.startswith("chown "))
    nobody = line.replace("chibo:chibo", "nobody:").replace("/var/", f"{tmp_path}/var/")
    subprocess.run(["sh", "-c", nobody], check=True)
    assert {path.owner() for path in (data, *data.rglob("*")) if path != data / "linked"} == {
        "nobody"
    }
    assert {(outside / "file").owner(), outside.owner()} == {"root"}


@pytest.mark.needs("systemd-analyze")
def test_systemd_unit_is_valid(tmp_path: Path) -> None:
    unit = tmp_path / "chibo.service"
    unit.write_text(re.sub(r"(?m)^ExecStart=\S+", "ExecStart=/bin/true", UNIT), "utf-8")
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")
