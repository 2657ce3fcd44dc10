"""CPU scheduling priority, so that background work yields to running sessions."""

import contextlib
import os
import time
from pathlib import Path

NICE = 10  # a tenth of a normal process's CPU share
HIGH_PRIORITY_NICE = -3  # twice a normal process's CPU share


def lower_priority() -> None:
    """Lowers the priority of this process and its children.

    Linux divides CPU time between terminal sessions first (sched(7), autogroup), and each
    process of `chibo serve` has its own: `nice` alone would only yield to the parent.
    """
    os.nice(NICE - min(0, os.nice(0)))  # also undoes a raised priority of the parent
    with contextlib.suppress(OSError):  # it leads a session already, or a shell's job
        os.setsid()
    _set_autogroup_nice(NICE)


def raise_priority(steps: int = 1) -> None:
    """Doubles the CPU share `steps` times, as far as allowed, for the work of a running session.

    Needs root, or `LimitNICE` as in our systemd unit.
    """
    with contextlib.suppress(PermissionError):
        for _ in range(steps):
            _set_autogroup_nice(os.nice(HIGH_PRIORITY_NICE))


def _set_autogroup_nice(nice: int) -> None:
    if os.getsid(0) != os.getpid():
        return
    for _ in range(3):
        try:
            Path("/proc/self/autogroup").write_text(str(nice))
        except BlockingIOError:  # the kernel takes ten a second, from all users together
            time.sleep(0.1)
            continue
        except OSError:  # a kernel without autogroups, where `nice` is enough
            pass
        return


def use_idle_scheduling() -> None:
    """Uses SCHED_IDLE, for background work that runs throughout a session.

    Its core then still counts as free when the media engine wakes, which would otherwise
    queue on the other core.
    """
    lower_priority()
    if hasattr(os, "SCHED_IDLE"):
        with contextlib.suppress(OSError):
            os.sched_setscheduler(0, os.SCHED_IDLE, os.sched_param(0))
