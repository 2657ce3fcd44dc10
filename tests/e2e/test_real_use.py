"""Installs by the manual's commands, then holds a session over TLS and reports it."""

import asyncio
import os
import shlex
import signal
import subprocess
import sys
from pathlib import Path

import pytest

from server.demo.seed import seed_accounts, seed_over_http
from server.ops.launch import plan_from_environment
from server.ops.settings_file import read
from tests.e2e.meeting import CHAIR, SEN, other_act
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium
from tests.support.authority import Authority, pinned
from tests.support.manual import install_commands
from tests.support.stack import ROOT, START_SECONDS, Stack

pytestmark = [pytest.mark.browser, pytest.mark.timeout(400), pytest.mark.slow(slice=7)]
KINDS = ("cell", "committee")


def documented(step: str) -> list[str]:
    """Returns the manual's arguments for `chibo <step>`; none for `serve`, run by the service."""
    for command in install_commands():
        if command.startswith(f"chibo {step}"):
            return shlex.split(command, comments=True)[1:]
    assert step == "serve", f"the manual says nothing of chibo {step}"
    return []


class Installed(Stack):
    """A cell and a committee installed by the manual's commands, with the demo's people."""

    def __init__(self, data: Path) -> None:
        super().__init__(data)
        self.media = [f"{k}={v}" for k, v in self.env.items() if k.startswith("CHIBO_MEDIA_")]
        self.ports = dict(zip(KINDS, (self.port, self.committee_port), strict=True))
        certificate, key = Authority(data).issue("localhost", "*.localhost")
        self.files = {
            "/etc/chibo/fullchain.pem": str(certificate),
            "/etc/chibo/privkey.pem": str(key),
        }
        ours = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_"))}
        self.env = ours | {"SSL_CERT_FILE": str(data / "root.pem")}
        self.trust = f"--ignore-certificate-errors-spki-list={pinned(certificate)}"
        self.served: list[subprocess.Popen[bytes]] = []

    @property
    def url(self) -> str:
        return f"https://localhost:{self.port}"

    def command(self, kind: str, step: str, *more: str) -> list[str]:
        own = self.files | {"hop.example.vn": f"localhost:{self.ports[kind]}"}
        words = [own.get(word, word) for word in documented(step)] or [step]
        file = str(self.data / f"{kind}.env")
        return [sys.executable, "-m", "server.cli", *words, *more, "--settings", file]

    def run(self, kind: str, step: str, *more: str) -> str:
        command = self.command(kind, step, *more)
        done = subprocess.run(command, cwd=ROOT, env=self.env, capture_output=True, text=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def start(self) -> float:
        self.log.touch()
        for kind, other in (KINDS, KINDS[::-1]):
            shown = ("CHIBO_DEMO=1", f"CHIBO_DEMO_OTHER_URL=https://localhost:{self.ports[other]}")
            where = ("--kind", kind, "--data", str(self.data / kind))
            self.run(kind, "setup", *where, *shown, *(self.media if kind == "cell" else ()))
        for kind in KINDS:
            with self.log.open("ab") as log:
                command = self.command(kind, "serve")
                self.served.append(
                    subprocess.Popen(command, cwd=ROOT, env=self.env, stdout=log, stderr=log)
                )
        self.wait(lambda: self.log.read_text("utf-8").count("Sẵn sàng: https:") == 2, START_SECONDS)
        return 0.0

    def stop(self) -> float:
        for process in self.served:
            process.send_signal(signal.SIGTERM)
        assert [process.wait(60) for process in self.served] == [0] * len(self.served)
        return 0.0

    async def settle(self) -> None:
        """Seeds the demo's people, pairs the installations and convenes a session."""
        configs = [plan_from_environment(read(self.data / f"{kind}.env")).config for kind in KINDS]
        for config in configs:
            await asyncio.to_thread(seed_accounts, config)
        await seed_over_http(configs[0], configs[1])


async def test_documented_install_commands_give_working_session_and_report(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "root.pem"))
    stack = Installed(tmp_path)
    try:
        stack.start()
        assert "nghe lại được tiếng của mình qua wss://" in stack.run("cell", "check")
        await stack.settle()
        async with chromium(stack.trust) as browser:
            chair = await Screen.open(stack, browser, CHAIR, DESKTOP)
            sen = await Screen.open(stack, browser, SEN, PHONE)
            for screen in (chair, sen):
                await screen.sign_in()
            await sen.enter_as_member()
            await chair.enter_as_chair()
            await chair.press_step()  # opens the session
            for screen in (chair, sen):
                await screen.sees_moving_pictures()
            # Two of twenty can decide nothing: the report says so.
            await other_act(chair, "Dừng hẳn buổi họp")
            await chair.page.get_by_label("Lý do").fill("Không còn ai dự họp")
            await chair.page.get_by_role("dialog").get_by_role("button").last.click()
            await chair.press("Xem văn bản và biên nhận")
            await chair.sees("BN 0001")
            assert not chair.troubles + sen.troubles
    finally:
        stack.stop()
