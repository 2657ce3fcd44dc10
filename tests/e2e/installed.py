"""A cell's and a committee's installation, set up and started by the manual's commands."""

import os
import shlex
import signal
import subprocess
import sys
from pathlib import Path

from tests.support.authority import Authority, pinned
from tests.support.manual import install_commands
from tests.support.stack import ROOT, START_SECONDS, Stack

KINDS = ("cell", "committee")
VALID_DAYS = 20 * 365  # before and after today, so that a test may set the servers' clock


def documented(step: str) -> list[str]:
    """Returns the manual's arguments for `chibo <step>`; none for `serve`, run by the service."""
    for command in install_commands():
        if command.startswith(f"chibo {step}"):
            return shlex.split(command, comments=True)[1:]
    assert step == "serve", f"the manual says nothing of chibo {step}"
    return []


class Installed(Stack):
    """Two empty installations that serve TLS on `localhost`."""

    def __init__(self, data: Path, **env: str) -> None:
        super().__init__(data)
        self.media = [f"{k}={v}" for k, v in self.env.items() if k.startswith("CHIBO_MEDIA_")]
        self.ports = dict(zip(KINDS, (self.port, self.committee_port), strict=True))
        authority = Authority(data, begins=-VALID_DAYS, days=VALID_DAYS)
        certificate, key = authority.issue(
            "localhost", "*.localhost", begins=-VALID_DAYS, days=VALID_DAYS
        )
        self.files = {
            "/etc/chibo/fullchain.pem": str(certificate),
            "/etc/chibo/privkey.pem": str(key),
        }
        ours = {k: v for k, v in os.environ.items() if not k.startswith(("CHIBO_", "LIVEKIT_"))}
        self.env = ours | {"SSL_CERT_FILE": str(authority.root)} | env
        self.trust = f"--ignore-certificate-errors-spki-list={pinned(certificate)}"
        self.served: list[subprocess.Popen[bytes]] = []

    @property
    def url(self) -> str:
        return f"https://localhost:{self.port}"

    @property
    def committee_url(self) -> str:
        return f"https://localhost:{self.committee_port}"

    @property
    def supervisor_pid(self) -> int:
        """The cell's supervisor."""
        return self.served[0].pid

    def answers(self, kind: str) -> tuple[str, ...]:
        """Returns further arguments of `chibo setup`."""
        return ()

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
        for kind in KINDS:
            where = ("--kind", kind, "--data", str(self.data / kind))
            media = self.media if kind == "cell" else ()
            self.run(kind, "setup", *where, *self.answers(kind), *media)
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
