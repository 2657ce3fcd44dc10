"""Set-up of child processes, so that none outlives the process that started it."""

import ctypes
import os
import signal
import sys
from collections.abc import Callable

from server.base.priority import lower_priority

PR_SET_PDEATHSIG = 1  # prctl(2)


def die_with_parent(parent: int) -> Callable[[], None]:
    """Returns a `preexec_fn` that makes a child get SIGTERM once its parent is dead (Linux)."""
    if not sys.platform.startswith("linux"):
        return lambda: None
    prctl = ctypes.CDLL(None, use_errno=True).prctl

    def set_death_signal() -> None:
        prctl(PR_SET_PDEATHSIG, signal.SIGTERM)
        if os.getppid() != parent:
            os.kill(os.getpid(), signal.SIGTERM)

    return set_death_signal


def background_child() -> Callable[[], None]:
    """Returns a `preexec_fn` that gives a child low priority and ends it with its parent."""
    follow_parent = die_with_parent(os.getpid())

    def set_up() -> None:
        follow_parent()
        lower_priority()

    return set_up
