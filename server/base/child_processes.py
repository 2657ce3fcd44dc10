"""Starts child processes so that none outlives the process that started it.

A child sets itself up by running this module first. A `preexec_fn` would instead run Python in a
fork of a process with threads, which can deadlock while it frees the other threads' objects.
"""

import ctypes
import os
import signal
import sys

from server.base.priority import lower_priority

PR_SET_PDEATHSIG = 1  # prctl(2)


def child_command(*command: str, background: bool = False) -> tuple[str, ...]:
    """Wraps a command so that it ends with this process; `background` lowers its priority."""
    priority = "low" if background else "normal"
    return (sys.executable, "-P", "-m", __name__, str(os.getpid()), priority, *command)


def die_with_parent(parent: int) -> None:
    """Makes this process get SIGTERM once its parent is dead, also after an `exec`."""
    ctypes.CDLL(None).prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
    if os.getppid() != parent:
        os.kill(os.getpid(), signal.SIGTERM)


def _execute(parent: str, priority: str, *command: str) -> None:
    die_with_parent(int(parent))
    if priority == "low":
        lower_priority()
    os.execv(command[0], command)


if __name__ == "__main__":
    _execute(*sys.argv[1:])
