"""Tests the manual's installation commands, an upgrade and a rollback on a bare Debian."""

import json
import shutil
import zipfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from server.store.database import Database
from server.store.schema import head, upgrade
from tests.install.machine import BUILD, Machine, bare_machine
from tests.server.documents.papers.office_samples import word_file
from tests.support import confinement_probe
from tests.support.authority import Authority
from tests.support.manual import install_commands

pytestmark = pytest.mark.timeout(1200)
ROOT = BUILD.parent
NAME = "hop.example.vn"
LATER = f"""
from alembic import op

revision, down_revision = "9999", "{head()}"


def upgrade() -> None:
    op.execute("CREATE TABLE later (number INTEGER)")
"""
OLD = "0008"  # the schema of an installation that ran in a checkout, as root
MAIN = "systemctl show --value -p MainPID chibo"
HELD = """
import sqlite3
with sqlite3.connect("/var/lib/chibo/chibo.db") as db:
    db.execute("INSERT INTO cell (id, name, committee, created_at) "
               "VALUES ('c', 'A', '', '2027-01-01')")
    db.execute("INSERT INTO session (id, cell_id, title, mode, stage, starts_at, created_at) "
               "VALUES ('s', 'c', 'Họp tháng 3', 'online', 'open', '2027-01-01', '2027-01-01')")
"""
CONVERT = """
import asyncio, pathlib
from server.documents.papers import office
data = pathlib.Path("/opt/paper.docx").read_bytes()
made = asyncio.run(office.convert(data, pathlib.Path("/var/lib/chibo"), 10))
print(made.pdf[:4], b"LiberationSerif" in made.pdf, made.text.blocks[2].text)
"""


def well(output: str) -> bool:
    return "nghe lại được tiếng của mình" in output


@pytest.fixture(scope="module")
def files(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the install script, two versions of the wheel, a certificate and probes."""
    folder = tmp_path_factory.mktemp("files")
    for path in ("server/packaging", "build", "later"):
        (folder / path).mkdir(parents=True)
    shutil.copy(ROOT / "server/packaging/install.sh", folder / "server/packaging")
    (wheel,) = BUILD.glob("chibo-*.whl")
    shutil.copy(wheel, folder / "build")
    with zipfile.ZipFile(shutil.copy(wheel, folder / "later"), "a") as later:
        later.writestr("server/store/migrations/versions/v9999_later.py", LATER)
    certificate, key = Authority(folder).issue(NAME)
    certificate.rename(folder / "fullchain.pem")
    key.rename(folder / "privkey.pem")
    (folder / "held.py").write_text(HELD, "utf-8")
    (folder / "convert.py").write_text(CONVERT, "utf-8")
    (folder / "paper.docx").write_bytes(word_file())
    shutil.copy(confinement_probe.__file__, folder / "probe.py")
    database = Database(f"sqlite:///{folder}/data/chibo.db")
    upgrade(database, OLD)
    database.close()
    return folder


@pytest.fixture(scope="module")
def machine(files: Path) -> Iterator[Machine]:
    with bare_machine(files) as made:
        made.run(f"echo 127.0.0.1 {NAME} >> /etc/hosts")
        made.run("cat root.pem >> /opt/python/ssl/cacert.pem")  # this Python's own authorities
        made.run("cp -a data /var/lib/chibo")
        yield made


@pytest.fixture(scope="module")
def served(machine: Machine) -> Machine:
    """The test machine after all of the manual's installation commands have succeeded."""
    for command in install_commands():
        if "chibo check" in command:
            machine.until("journalctl -u chibo", lambda log: "Sẵn sàng" in log)
        machine.run(command)
    return machine


def test_documented_install_commands_start_server(served: Machine) -> None:
    log = served.run("journalctl -u chibo -o cat")
    assert "/mot-lan?dau-tien#" in log
    assert "native code" in log
    assert f"trước là {OLD}" in log
    assert served.run(f"stat -c %U /proc/$({MAIN})") == "chibo\n"


def under_the_unit(machine: Machine, script: str, *, setting: str = "Restart=no") -> str:
    """Runs a script in a copy of the installed systemd unit and returns its output."""
    machine.run(
        f"install -m 644 {script} paper.docx /opt && rm -rf /var/lib/chibo/probe /run/said"
        " && install -d -o chibo /var/lib/chibo/probe"
    )
    start = f"ExecStart=/opt/chibo/current/bin/python /opt/{script} /var/lib/chibo/probe"
    machine.run(
        f"sed -e '/^Restart/d;/^SystemCallErrorNumber/a {setting}'"
        f" -e 's|^ExecStart=.*|{start}\\nType=oneshot"
        "\\nStandardOutput=file:/run/said|' /etc/systemd/system/chibo.service"
        " > /run/systemd/system/probe.service && systemctl daemon-reload"
    )
    return machine.run("systemctl start probe 2> /dev/null; cat /run/said")


def test_word_conversion_is_sandboxed_under_systemd_unit(served: Machine) -> None:
    assert under_the_unit(served, "probe.py") == json.dumps(confinement_probe.POSSIBLE) + "\n"
    assert under_the_unit(served, "convert.py") == "b'%PDF' True Mỗi người góp năm nghìn đồng.\n"
    assert "✓ Có LibreOffice và Tesseract" in served.run("chibo check")


def test_conversion_is_refused_when_systemd_unit_blocks_sandbox(served: Machine) -> None:
    denied = "SystemCallFilter=~landlock_create_ruleset landlock_add_rule landlock_restrict_self"
    assert "office_not_isolated" in under_the_unit(served, "convert.py", setting=denied)


def test_manual_is_installed_at_documented_path(served: Machine) -> None:
    folder = "/usr/local/share/doc/chibo/docs/operating"
    assert f"`{folder}`" in served.run(f"runuser -u nobody -- cat {folder}/vi/README.md")


def test_installer_refuses_truncated_wheel(served: Machine) -> None:
    half = "head -c 100000 build/*.whl > /tmp/half.whl && sh server/packaging/install.sh"
    output = served.run(f"{half} /tmp/half.whl", status=1)
    assert "không nguyên vẹn" in output
    assert "Traceback" not in output


def test_systemd_restarts_killed_server(served: Machine) -> None:
    before = served.run(MAIN)
    served.run("systemctl kill --kill-whom=main -s KILL chibo")
    served.until(MAIN, lambda now: now not in ("0\n", before))
    served.until("chibo check", well)


def test_upgrade_during_session_is_refused_unless_forced_and_can_be_rolled_back(served: Machine):
    first, later = (f"sh server/packaging/install.sh {place}/*.whl" for place in ("build", "later"))
    served.run("python3 held.py")
    assert "Họp tháng 3" in served.run(later, status=1)
    served.until("chibo check", well)
    assert "nâng lên phiên bản 9999" in served.run(f"{later} --now")
    served.until("chibo check", well)

    assert "chibo migrate --back" in served.run(first, status=1)
    served.run("systemctl stop chibo && chibo migrate --back")
    served.run(f"{first} --now")  # the session is there again
    served.until("chibo check", well)
