"""The whole product on free ports: `chibo demo`, its people, and its processes to be killed."""

import asyncio
import json
import os
import signal
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from server.demo.headless import Account, ServerRefused
from tests.support.ports import free_port

ROOT = Path(__file__).parents[2]
OFFICER = "Điêu Chính Quyết"
CODE_SECONDS = 30  # RFC 6238
START_SECONDS = 180  # the first start seeds the demo
GONE = (FileNotFoundError, ProcessLookupError)  # what ends while it is looked at
READY = "Trang bắt đầu".encode()


def free_ports(count: int) -> list[int]:
    return [free_port() for _ in range(count)]


@dataclass(frozen=True, slots=True)
class DemoPerson:
    name: str
    title: str
    url: str
    phone: str
    password: str


class Stack:
    """Both installations under their supervisor. `data` is kept between `start`s."""

    def __init__(self, data: Path, **env: str) -> None:
        self.data = data
        self.port, self.committee_port, media, tcp, udp = free_ports(5)
        self.media_port = media
        self.env = {
            **os.environ,
            "CHIBO_DATA": str(data),
            "CHIBO_SCRIBE": "off",
            "CHIBO_PORT": str(self.port),
            "CHIBO_COMMITTEE_PORT": str(self.committee_port),
            "CHIBO_MEDIA_PORT": str(media),
            "CHIBO_MEDIA_TCP_PORT": str(tcp),
            "CHIBO_MEDIA_UDP_PORT": str(udp),
            "PYTHONDONTWRITEBYTECODE": "",
            **env,
        }
        self.log = data / "supervisor.log"  # what it prints: addresses, warnings, errors
        self.full_log = data / "chibo.log"
        self.executable = sys.executable
        self.program: tuple[str, ...] = ("-m", "server.cli", "demo")
        self._process: subprocess.Popen[bytes] | None = None
        self._second: subprocess.Popen[bytes] | None = None  # a further `chibo app`
        self._port_of_accounts = self.port

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    @property
    def committee_url(self) -> str:
        return f"http://127.0.0.1:{self.committee_port}"

    def start(self) -> float:
        """Starts and waits until the addresses are printed. Returns the seconds it took."""
        self.data.mkdir(parents=True, exist_ok=True)
        begun = time.monotonic()
        printed = self.log.stat().st_size if self.log.exists() else 0
        with self.log.open("ab") as log:
            self._process = subprocess.Popen(
                [self.executable, *self.program],
                cwd=ROOT,
                env=self.env,
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        self.wait(lambda: READY in self.log.read_bytes()[printed:], START_SECONDS)
        return time.monotonic() - begun

    def add_application(self) -> None:
        """Starts a second app process for the cell, which later `account` clients will use."""
        lines = Path(f"/proc/{self.pid('app')}/environ").read_text().split("\0")
        env = dict(line.split("=", 1) for line in lines if "=" in line)
        port = self._port_of_accounts = free_port()
        command = [sys.executable, "-P", "-m", "server.cli", "app"]
        with self.log.open("ab") as log:
            self._second = subprocess.Popen(
                command,
                cwd=ROOT,
                env=env | {"CHIBO_PORT": str(port), "CHIBO_SEAT": ""},
                stdout=log,
                stderr=subprocess.STDOUT,
            )
        self.wait(lambda: answers(f"http://127.0.0.1:{port}/healthz"), START_SECONDS)

    def stop(self) -> float:
        """Interrupts as Ctrl-C does. Returns the seconds until the supervisor was gone."""
        if self._second is not None:
            self._second.terminate()
            self._second.wait(60)
        if self._process is None:
            return 0.0
        begun = time.monotonic()
        self._process.send_signal(signal.SIGINT)
        try:
            self._process.wait(60)
        except subprocess.TimeoutExpired:
            self._process.kill()
            raise
        finally:
            self._process = None
        return time.monotonic() - begun

    def people(self) -> dict[str, DemoPerson]:
        """Returns the demo's people by name."""
        listed = fetch(f"{self.url}/api/demo/people")["people"]
        keys = ("name", "title", "url", "phone", "password")
        return {entry["name"]: DemoPerson(*(entry[key] for key in keys)) for entry in listed}

    def code(self, name: str) -> str:
        """Returns the person's current authenticator code, as the demo page shows it."""
        for entry in fetch(f"{self.url}/api/demo/people")["people"]:
            if entry["name"] == name:
                return str(entry["code"])
        raise KeyError(name)

    async def account(self, name: str) -> Account:
        """Signs the person in at their own installation and returns the account client."""
        person = self.people()[name]
        host = person.url.removeprefix("http://").rstrip("/")
        port = int(host.rsplit(":", 1)[1])
        port = self._port_of_accounts if port == self.port else port
        account = Account(f"http://127.0.0.1:{port}", host)
        for attempt in range(3):
            try:
                await account.sign_in(person.phone, person.password, lambda: self.code(name))
                break
            except ServerRefused as refused:
                if refused.code != "wrong_code" or attempt == 2:
                    raise
                await next_codes()
        return account

    @property
    def supervisor_pid(self) -> int:
        assert self._process is not None
        return self._process.pid

    def pid(self, role: str, installation: str = "cell") -> int:
        """Returns the id of the current process for `role`: app, media, recorder or worker."""
        data = f"CHIBO_DATA={self.data.resolve() / installation}".encode()
        for pid in children(self.supervisor_pid):
            try:
                arguments = Path(f"/proc/{pid}/cmdline").read_bytes().split(b"\0")
                environment = Path(f"/proc/{pid}/environ").read_bytes()
            except GONE:
                continue
            of_installation = data in environment.split(b"\0")
            if role.encode() in arguments and of_installation:
                return pid
        raise LookupError(f"no {role} of {installation}")

    def kill(self, role: str, installation: str = "cell") -> int:
        """Kills the role's process with SIGKILL and returns its id."""
        pid = self.pid(role, installation)
        os.kill(pid, signal.SIGKILL)
        return pid

    def hold(self, role: str, installation: str = "cell") -> None:
        """Pauses the role's process with SIGSTOP."""
        os.kill(self.pid(role, installation), signal.SIGSTOP)

    def troubles(self) -> str:
        """Returns the supervisor's log without its info-level lines."""
        quiet = ('"level": "info"', '"level":"info"')
        lines = self.log.read_text().splitlines(keepends=True)
        return "".join(line for line in lines if not any(word in line for word in quiet))

    def wait(self, holds: Callable[[], bool], seconds: float) -> None:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            if self._process is not None and self._process.poll() is not None:
                raise RuntimeError(f"the supervisor ended:\n{self.log.read_text()[-4000:]}")
            if holds():
                return
            time.sleep(0.1)
        raise TimeoutError(f"not within {seconds} s:\n{self.log.read_text()[-4000:]}")


@contextmanager
def started(data: Path, **env: str) -> Iterator[Stack]:
    stack = Stack(data, **env)
    try:
        stack.start()
        yield stack
    finally:
        stack.stop()


def answers(url: str) -> bool:
    with suppress(OSError):
        return bool(urllib.request.urlopen(url, timeout=5).status < 500)
    return False


async def next_codes() -> None:
    """Sleeps until the next TOTP period, since the demo offers only two codes per period."""
    await asyncio.sleep(CODE_SECONDS - time.time() % CODE_SECONDS + 0.5)


def children(pid: int) -> list[int]:
    pids: list[int] = []
    with suppress(*GONE):
        for task in Path(f"/proc/{pid}/task").iterdir():
            for child in (task / "children").read_text().split():
                pids += [int(child), *children(int(child))]
    return pids


def fetch(url: str) -> Any:
    with urllib.request.urlopen(url, timeout=30) as answer:
        return json.load(answer)
