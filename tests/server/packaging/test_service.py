"""install.sh and the unit, as far as they can be judged without a machine of their own."""

import re
import subprocess
import sys
import zipfile
from pathlib import Path

import pytest

PACKAGING = Path(__file__).parents[3] / "server/packaging"
UNIT = (PACKAGING / "chibo.service").read_text("utf-8")


@pytest.mark.parametrize("script", sorted(PACKAGING.glob("*.sh")), ids=lambda path: path.name)
def test_a_plain_shell_can_read_the_script(script: Path) -> None:
    subprocess.run(["sh", "-n", script], check=True)


def test_install_makes_every_place_that_the_unit_names() -> None:
    script = (PACKAGING / "install.sh").read_text("utf-8").replace("$base", "/opt/chibo")
    made = {
        Path(word)
        for line in script.splitlines()
        if line.startswith(("install -d ", "ln "))
        for word in line.split()
    }
    named = [Path(path) for path in re.findall(r"(/(?:etc|opt|var)/\S+)", UNIT)]
    assert len(named) > 1
    for path in named:
        assert made.intersection((path, *path.parents)), path


def test_a_wheel_that_was_copied_by_half_is_refused_in_one_sentence(tmp_path: Path) -> None:
    script = (PACKAGING / "install.sh").read_text("utf-8")
    begin = script[: script.index("wheel=")]
    looking = script[script.index('"$python" -c \'import sys, zipfile') : script.index("\nbase=")]
    wheel = tmp_path / "chibo.whl"
    with zipfile.ZipFile(wheel, "w") as file:
        file.writestr("server/cli.py", "word " * 1000)

    def run() -> tuple[int, str]:
        lines = f"{begin}\npython={sys.executable} wheel={wheel}\n{looking}"
        done = subprocess.run(["sh", "-c", lines], capture_output=True, text=True)
        return done.returncode, done.stderr

    assert run() == (0, "")
    wheel.write_bytes(wheel.read_bytes()[:3000])
    status, said = run()
    assert status == 1
    assert "không nguyên vẹn" in said
    assert len(said.splitlines()) == 1


@pytest.mark.needs("root")
def test_install_hands_over_what_root_left_and_nothing_that_links_lead_to(tmp_path: Path) -> None:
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
def test_systemd_understands_the_unit(tmp_path: Path) -> None:
    unit = tmp_path / "chibo.service"
    unit.write_text(re.sub(r"(?m)^ExecStart=\S+", "ExecStart=/bin/true", UNIT), "utf-8")
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")
