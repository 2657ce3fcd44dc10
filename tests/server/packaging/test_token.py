"""Tests the service's access to a hardware signing token on the server."""

import grp
import re
import subprocess
from datetime import UTC, datetime
from pathlib import Path

import pytest

from server.base import machine
from server.base.settings.signatures import SigningSettings
from server.ops.setup.checks import TOKEN_GROUP, check_signing

PACKAGING = Path(__file__).parents[3] / "server/packaging"
UNIT = (PACKAGING / "chibo.service").read_text("utf-8")


@pytest.mark.needs("install", "grep")
@pytest.mark.parametrize(
    ("settings", "joins"),
    [
        ("CHIBO_PKCS11_MODULE=/usr/lib/token.so\n", True),
        ("# CHIBO_PKCS11_MODULE=/usr/lib/token.so\n", False),
        ('CHIBO_PKCS11_MODULE=""\n', False),
        (None, False),
    ],
)
def test_installer_grants_signing_token_access_only_if_configured(tmp_path, settings, joins):
    script = (PACKAGING / "install.sh").read_text("utf-8")
    part = re.search(r"(?ms)^# Signing tokens.*?^fi$", script)[0].replace("/etc/", f"{tmp_path}/")
    (tmp_path / "chibo").mkdir()
    if settings:
        (tmp_path / "chibo/chibo.env").write_text(settings)
    stubs = f'set -eu; groupadd() {{ :; }}; usermod() {{ echo "$@"; }}; packaged={PACKAGING}\n'
    done = subprocess.run(["sh", "-c", stubs + part], capture_output=True, text=True, check=True)
    assert done.stdout == (f"-aG {TOKEN_GROUP} chibo\n" if joins else "")
    (rule,) = (tmp_path / "polkit-1/rules.d").glob("*.rules")
    assert f'isInGroup("{TOKEN_GROUP}")' in rule.read_text()
    assert "\nPrivateDevices=yes\n" in UNIT


def test_check_explains_how_to_grant_signing_token_access(tmp_path, monkeypatch) -> None:
    members: list[str] = []
    monkeypatch.setattr(machine, "has_service", lambda: True)
    monkeypatch.setattr(grp, "getgrall", lambda: [grp.struct_group((TOKEN_GROUP, "", 9, members))])
    settings, now = SigningSettings(tmp_path, "", "/usr/lib/token.so"), datetime.now(UTC)
    (finding,) = check_signing(settings, now)
    assert f"usermod -aG {TOKEN_GROUP} chibo" in finding.text
    members.append("chibo")
    assert not list(check_signing(settings, now))


@pytest.mark.needs("systemd-analyze")
def test_systemd_usb_drop_in_is_valid(tmp_path) -> None:
    unit = tmp_path / "chibo.service"
    text = re.sub(r"(?m)^ExecStart=\S+", "ExecStart=/bin/true", UNIT)
    unit.write_text(text + (PACKAGING / "chibo-usb.conf").read_text("utf-8"), "utf-8")
    done = subprocess.run(["systemd-analyze", "verify", unit], capture_output=True, text=True)
    assert (done.returncode, done.stderr) == (0, "")
