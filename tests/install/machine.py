"""A bare Debian with its own systemd and no network, in a container: `make packages` builds it."""

import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from tests.support.stack import children

BUILD = Path(__file__).parents[2] / "build"
PATIENCE = 300.0  # seconds; a guard for busy machines
ENVIRONMENT = {
    "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    "LANG": "C.UTF-8",
    "HOME": "/root",
    "DEBIAN_FRONTEND": "noninteractive",
    # Libraries come from here, since there is no network.
    "PIP_NO_INDEX": "1",
    "PIP_FIND_LINKS": "/mnt/libraries",
}


class Machine:
    """Runs shell commands in the Debian container that `bare_machine` starts."""

    def __init__(self, init: int) -> None:
        self.init = init  # its systemd, by the number that it has here

    def run(self, command: str, status: int = 0) -> str:
        """Runs a shell command in /mnt/files, checks its exit status and returns its output."""
        done = subprocess.run(
            [*inside(self.init), "sh", "-c", f"cd /mnt/files && {command}"],
            env=ENVIRONMENT,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        assert done.returncode == status, f"{command}: {done.returncode}\n{done.stdout}"
        return done.stdout

    def until(self, command: str, holds: Callable[[str], bool]) -> str:
        """Repeats a command until its output satisfies `holds`, and returns that output."""
        deadline = time.monotonic() + PATIENCE
        while not holds(output := self.run(f"{command} || true")):
            assert time.monotonic() < deadline, f"{command}:\n{output[-4000:]}"
            time.sleep(0.5)
        return output


@contextmanager
def bare_machine(files: Path, root: Path = BUILD / "debian") -> Iterator[Machine]:
    """Boots a disposable Debian container with `files` and the libraries under /mnt."""
    command = ["systemd-nspawn", "--quiet", "--boot", "--register=no", "--keep-unit"]
    command += ["--private-network", "--volatile=overlay", f"--directory={root}"]
    command += [f"--bind-ro={files}:/mnt/files", f"--bind-ro={BUILD / 'libraries'}:/mnt/libraries"]
    # A real machine has these, and systemd-nspawn 252 leaves them out of its own filter.
    landlock = ("create_ruleset", "add_rule", "restrict_self")
    command += [f"--system-call-filter=landlock_{call}" for call in landlock]
    with (files / "boot.log").open("wb") as log:
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    try:
        yield Machine(booted(process.pid))
    finally:
        process.terminate()  # shuts it down
        process.wait(PATIENCE)


def booted(container: int) -> int:
    """Waits until the container's systemd has started and returns its process id."""
    deadline = time.monotonic() + PATIENCE
    while True:
        assert time.monotonic() < deadline, "the machine did not start"
        for init in children(container)[:1]:
            state = [*inside(init), "systemctl", "is-system-running"]
            output = subprocess.run(state, capture_output=True, text=True).stdout.strip()
            if output in ("running", "degraded"):
                return init
        time.sleep(0.2)


def inside(init: int) -> list[str]:
    return ["nsenter", "--all", f"--target={init}"]
