"""Confines a network server: Kamailio or the media engine.

Unlike a decoder, it may listen and fork, and has no limits. It writes no file. Where the kernel
cannot confine it, it runs unconfined.
"""

import ctypes
import json
import os
import platform
import resource
import signal
import struct
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any

from server.base.child_processes import die_with_parent
from server.base.confined import confinement, paths
from server.base.confined.memory_files import memory_file

_CREATE_RULESET = 444  # a system call of Landlock
_RESTRICT_SELF = 446  # a system call of Landlock
_SCOPE_SIGNAL = 2
_PR_GET_SECCOMP = 21
_PR_SET_NO_NEW_PRIVS = 38


def read_rules(*more: Path | str) -> dict[str, bool]:
    return paths.read_rules((*paths.SYSTEM, *paths.PYTHON, *paths.NETWORK, *paths.SERVER, *more))


def restrict_signals() -> None:
    """Lets this process and its later children signal only each other, from Linux 6.12.

    Otherwise they could end the application and take its port. The library lacks this part.
    """
    if _is_fatal():
        return
    libc = ctypes.CDLL(None)
    attributes = struct.pack("3Q", 0, 0, _SCOPE_SIGNAL)
    ruleset = libc.syscall(_CREATE_RULESET, attributes, ctypes.c_size_t(len(attributes)), 0)
    if ruleset >= 0:
        libc.prctl(_PR_SET_NO_NEW_PRIVS, *map(ctypes.c_ulong, (1, 0, 0, 0)))
        libc.syscall(_RESTRICT_SELF, ruleset, 0)
        os.close(ruleset)


def confine(readable: dict[str, bool]) -> str:
    """Confines this process and its later threads and children; returns what failed, or ""."""
    if _is_fatal():
        return "a system call filter forbids landlock_* or seccomp"
    threads = len(os.listdir("/proc/self/task"))
    return _confine(readable) or ("a thread was already running" if threads > 1 else "")


def _confine(readable: dict[str, bool]) -> str:
    return confinement.confine(
        {"readable": readable, "writes": False, "network": True, "server": True}
    )


@cache
def _is_fatal() -> bool:
    """Whether an inherited filter kills a process that confines itself, as systemd's may."""
    if not ctypes.CDLL(None).prctl(_PR_GET_SECCOMP):
        return False
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # if it is ignored, the status is lost
    if (trial := os.fork()) == 0:
        try:
            resource.setrlimit(resource.RLIMIT_CORE, (0, 0))
            _confine({})
        finally:
            os._exit(0)
    return os.waitstatus_to_exitcode(os.waitpid(trial, 0)[1]) == -signal.SIGSYS


@contextmanager
def confined_program(
    command: Sequence[str], *readable: Path
) -> Iterator[tuple[list[str], dict[str, Any]]]:
    """Yields the arguments and options of `Popen` that run a program as a confined server.

    It ends with this process. If it is unconfined, standard error begins with `REPORT` and why.
    """
    rules = read_rules(*paths.installed_with(command[0]), *readable)
    env = {name: value for name, value in os.environ.items() if name.startswith("PYTHON")}
    with paths.held_open(rules), open(memory_file(json.dumps(rules).encode()), "rb") as request:
        arguments = [sys.executable, "-P", "-m", __name__, str(os.getpid()), *command]
        yield arguments, {"env": env, "stdin": request}


def confinement_fault() -> str:
    """Runs a trial; returns why this system cannot confine a server, or ""."""
    if platform.system() != "Linux":
        return platform.system()
    try:
        with confined_program([sys.executable, "-I", "-S", "-c", ""]) as (arguments, options):
            trial = subprocess.run(arguments, capture_output=True, text=True, **options)
    except OSError as error:
        return str(error)
    fault = str(trial.stderr).partition(confinement.REPORT)[2].partition("\n")[0]
    return fault or (f"status {trial.returncode}" if trial.returncode else "")


def _execute(parent: str, *command: str) -> None:
    die_with_parent(int(parent))
    restrict_signals()
    if fault := confine(json.load(sys.stdin)):
        print(confinement.REPORT + " ".join(fault.split()), file=sys.stderr, flush=True)
    os.execv(command[0], command)


if __name__ == "__main__":
    _execute(*sys.argv[1:])
